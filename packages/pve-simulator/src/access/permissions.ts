import { permissionError } from '../protocol/errors.ts'
import { tokenOwnerOf, tokenIdOf, type AccessStore, type Acl } from './store.ts'

/** Maps each privilege held to whether it propagates to subpaths. */
export type Privileges = ReadonlyMap<string, boolean>

const nothing: Privileges = new Map()

/** The privileges of all users, evaluated as pve-access-control does, and cached until something is written. */
export class Permissions {
  readonly #store: AccessStore
  #version = -1
  #byPath = new Map<string, Acl[]>()
  #known = new Map<string, Privileges>()
  #poolOfGuest = new Map<number, string>()

  constructor(store: AccessStore) {
    this.#store = store
  }

  of(authid: string, path: string): Privileges {
    this.#refresh()
    const key = `${authid} ${path}`
    const known = this.#known.get(key)
    if (known) return known
    const made = this.#evaluate(authid, path)
    this.#known.set(key, made)
    return made
  }

  has(authid: string, path: string, privilege: string): boolean {
    return this.of(authid, path).has(privilege)
  }

  any(authid: string, path: string, names: readonly string[]): boolean {
    const held = this.of(authid, path)
    return names.some((name) => held.has(name))
  }

  need(authid: string, path: string, privilege: string): void {
    if (!this.has(authid, path, privilege)) throw permissionError(`${path}, ${privilege}`)
  }

  #refresh(): void {
    if (this.#version === this.#store.version) return
    this.#version = this.#store.version
    this.#known.clear()
    this.#byPath = Map.groupBy(this.#store.acl, (entry) => entry.path)
    this.#poolOfGuest = new Map(
      [...this.#store.pools].flatMap(([id, pool]) => [...pool.guests].map((vmid): [number, string] => [vmid, id])),
    )
  }

  #evaluate(authid: string, path: string): Privileges {
    const owner = tokenOwnerOf(authid)
    const tokenId = tokenIdOf(authid)
    const user = this.#store.users.get(owner)
    if (!user) return nothing
    if (tokenId === undefined) return this.#ofUser(owner, path)
    const token = user.tokens.get(tokenId)
    if (!token) return nothing
    const ofOwner = this.of(owner, path)
    if (!token.privsep) return ofOwner
    const own = this.#withPool(authid, path, (other) => this.#rolesOf('token', authid, other))
    return new Map([...own].filter(([name]) => ofOwner.has(name)))
  }

  #ofUser(userid: string, path: string): Privileges {
    if (userid === 'root@pam')
      return new Map([...(this.#store.roles.get('Administrator')?.privs ?? [])].map((name) => [name, true]))
    return this.#withPool(userid, path, (other) => this.#rolesOf('user', userid, other))
  }

  /** Privileges on a pool also apply to its guests and storages. */
  #withPool(_authid: string, path: string, rolesAt: (path: string) => Map<string, boolean>): Privileges {
    const roles = rolesAt(path)
    for (const pool of this.#poolsFor(path))
      for (const [role, propagate] of rolesAt(`/pool/${pool}`)) roles.set(role, propagate)
    if (roles.has('NoAccess')) return nothing
    const result = new Map<string, boolean>()
    for (const [role, propagate] of roles) {
      for (const name of this.#store.roles.get(role)?.privs ?? [])
        result.set(name, propagate || (result.get(name) ?? false))
    }
    return result
  }

  #poolsFor(path: string): string[] {
    const vmid = /^\/vms\/(\d+)$/.exec(path)?.[1]
    if (vmid !== undefined) return [this.#poolOfGuest.get(Number(vmid)) ?? []].flat()
    const storage = /^\/storage\/([^/]+)$/.exec(path)?.[1] ?? ''
    return [...this.#store.pools].flatMap(([id, pool]) => (pool.storages.has(storage) ? id : []))
  }

  /**
   * Resolves roles from the root down. An ACL entry closer to the path replaces those above it, and a user's own entry
   * replaces a group's.
   */
  #rolesOf(type: 'user' | 'token', id: string, path: string): Map<string, boolean> {
    let roles = new Map<string, boolean>()
    const groups = type === 'user' ? this.#store.users.get(id)?.groups : undefined
    for (const at of ancestors(path)) {
      const entries = (this.#byPath.get(at) ?? []).filter((entry) => at === path || entry.propagate)
      const own = entries.filter((entry) => entry.type === type && entry.ugid === id)
      const found = own.length > 0 ? own : entries.filter((entry) => entry.type === 'group' && groups?.has(entry.ugid))
      if (found.length > 0) roles = new Map(found.map((entry) => [entry.roleid, entry.propagate]))
    }
    return roles
  }
}

function ancestors(path: string): string[] {
  const result = ['/']
  let at = ''
  for (const part of path.split('/').filter(Boolean)) {
    at += `/${part}`
    result.push(at)
  }
  return result
}
