import { isOwnHolder } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import { isBuiltInRole } from '../../access/guard/validate.ts'
import {
  hasHolder,
  isToken,
  parsePermissionId,
  permissionId,
  privilegesOfRole,
  realmOf,
  splitCommaList,
  withChanges,
  type AccessConfig,
} from '../../access/model/config.ts'
import { readAccess } from '../../access/model/read.ts'
import { moveStep, type PoolMove } from '../../access/pool-moves.ts'
import type { PveReader } from '../../pve-reader.ts'
import { withEdits, type Entry } from '../../resource/entries.ts'
import { say } from '../../say.ts'
import { testPool } from '../../shared/guest/test-copy.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Step } from '../../step.ts'
import { nullIfRefused, type Context, type Part } from '../context.ts'
import { returns, type GuestPlan } from '../guests/read.ts'
import type { StoragePlan } from '../storages/read.ts'
import { additions, listStep, readMissing, type ListChange } from './lists.ts'

export type AccessPlan = { entries: ListChange[]; members: PoolMove[] }

/** A permission on a VMID whose guest is not back would go to the next guest that gets it. */
function presentPath(path: string, guests: readonly GuestPlan[]): string | null {
  const vmid = /^\/vms\/(\d+)$/.exec(path)?.[1]
  if (vmid === undefined) return path
  const guest = guests.find(({ formerVmid }) => formerVmid === Number(vmid))
  return guest && returns(guest) ? `/vms/${guest.vmid}` : null
}

function missingPermissions(former: AccessConfig, after: AccessConfig, guests: readonly GuestPlan[]): Entry[] {
  const entries = [...former.permission].flatMap(([id, settings]) => {
    const { holder, role, path: formerPath } = parsePermissionId(id)
    const path = presentPath(formerPath, guests)
    const isPossible = path !== null && !isOwnHolder(holder) && hasHolder(after, holder) && after.role.has(role)
    return isPossible ? { id: permissionId({ holder, role, path }), settings } : []
  })
  // A deeper permission may restrict what a higher one grants, so it comes first.
  const depthOf = ({ id }: Entry) => parsePermissionId(id).path.split('/').filter(Boolean).length
  return entries
    .filter(({ id }) => !after.permission.has(id))
    .toSorted((a, b) => depthOf(b) - depthOf(a) || a.id.localeCompare(b.id))
}

function missingMembers(
  former: AccessConfig,
  present: AccessConfig,
  guests: readonly GuestPlan[],
  storages: readonly StoragePlan[],
): PoolMove[] {
  const taken = [...present['pool-member'].keys()]
  return [...former['pool-member'].keys()].toSorted().flatMap((id): PoolMove[] => {
    const [to = '', formerPath = ''] = id.split(' ')
    const path = presentPath(formerPath, guests)
    const [, kind, name = ''] = path?.split('/') ?? []
    if (to === testPool || taken.includes(id)) return []
    if (kind === 'vms')
      return taken.some((other) => other.endsWith(` ${path}`)) ? [] : [{ member: Number(name), from: null, to }]
    return storages.some((storage) => storage.id === name && storage.isUsable) ? [{ member: name, from: null, to }] : []
  })
}

export async function readAccessPlan(
  context: Context,
  guests: readonly GuestPlan[],
  storages: readonly StoragePlan[],
): Promise<Part<AccessPlan>> {
  const { pve, isMember } = context
  const former = await readAccess(context.former).catch(nullIfRefused)
  const others = [...(former?.user.keys() ?? [])].filter((id) => id !== 'root@pam' && !isOwnHolder(id)).toSorted()
  const ofRealm = (realm: string) => listNames(others.filter((id) => realmOf(id) === realm))
  const linux = ofRealm('pam') !== '' && say('rebuild.todo-pam', { names: ofRealm('pam') })
  if (!former || isMember) return { plan: { entries: [], members: [] }, todo: [linux] }
  const present = await readAccess(pve)
  const realms = (await pve.get('/access/domains')).map(({ realm }) => realm)
  // PVE 9 refuses VM.Monitor, which a role from PVE 8 may have.
  const known = privilegesOfRole(present, 'Administrator')
  const withKnown = ({ privs }: StoredSettings) =>
    withEdits(null, {
      privs:
        splitCommaList(privs)
          .filter((name) => known.includes(name))
          .join() || null,
    })
  const isUsed = (role: string) =>
    [...former.permission.keys()]
      .map(parsePermissionId)
      .some((entry) => entry.role === role && !isOwnHolder(entry.holder))
  const created = {
    role: (await readMissing(context, 'role'))
      .filter(({ id }) => !isBuiltInRole(id) && (!/^Steward[A-Z]/.test(id) || isUsed(id)))
      .map(({ id, settings }) => ({ id, settings: withKnown(settings) })),
    group: await readMissing(context, 'group'),
    user: (await readMissing(context, 'user')).filter(({ id }) => !isOwnHolder(id) && realms.includes(realmOf(id))),
  }
  const holders = (['role', 'group', 'user'] as const).flatMap((kind) =>
    additions(kind, created[kind]).map((change) => ({ ...change, kind })),
  )
  const missingPools = (await readMissing(context, 'pool')).filter(({ id }) => id !== testPool)
  // Earlier releases accepted names that do not begin with a letter.
  const refused = missingPools.flatMap(({ id }) => (/(?:^|\/)[^a-z]/i.test(id) ? id : []))
  const pools = missingPools.filter(({ id }) => !refused.includes(id))
  const permissions = missingPermissions(former, withChanges(present, holders), guests)
  const tokens = [...former['api-token'].keys()].filter(
    (id) => isToken(id) && !isOwnHolder(id) && !hasHolder(present, id),
  )
  const lostRealms = [...new Set(others.map(realmOf))].filter((realm) => !realms.includes(realm))
  return {
    plan: {
      entries: [...holders, ...additions('pool', pools), ...additions('permission', permissions)],
      members: missingMembers(former, present, guests, storages).filter(({ to }) => !refused.includes(to ?? '')),
    },
    todo: [
      ofRealm('pve') !== '' && say('rebuild.todo-passwords', { names: ofRealm('pve') }),
      linux,
      refused.length > 0 && say('rebuild.todo-pools', { names: listNames(refused) }),
      tokens.length > 0 && say('rebuild.todo-tokens', { names: listNames(tokens.toSorted()) }),
      lostRealms.length > 0 && say('rebuild.todo-realms', { names: listNames(lostRealms) }),
    ],
  }
}

const titles = {
  role: 'rebuild.step-role',
  group: 'rebuild.step-group',
  user: 'rebuild.step-user',
  pool: 'rebuild.step-pool',
} as const

export const accessSteps = ({ entries, members }: AccessPlan): Step[] => [
  ...entries.map((change) => ({
    ...listStep(change, new Map(Object.entries(titles)).get(change.list) ?? 'rebuild.step-permission'),
    branch: 'access',
  })),
  ...members.map((move) => {
    const id = `member-${move.to}-${move.member}`
    const title = say('setting.pool-join', { name: String(move.member), pool: move.to ?? '' })
    const { member } = move
    return {
      ...moveStep(move, undefined),
      id,
      title,
      branch: id,
      // PVE would accept a guest whose restore has failed, and the pool would get the next guest with its VMID.
      ...(typeof member === 'number' && {
        isNeeded: async (pve: PveReader) => (await pve.guest.find(member)) !== null,
      }),
    }
  }),
]
