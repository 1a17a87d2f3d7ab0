import type { OpenIdRealm } from '../access/store.ts'
import { addGuest } from '../world/build.ts'
import type { AclDescription, GuestDescription, StorageDescription, UserDescription } from '../world/description.ts'
import { makeStorage } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { jsonFieldsOf, arrayField, type JsonFields } from './input.ts'

const has = (value: unknown, ...names: string[]): boolean =>
  names.every((name) => jsonFieldsOf(value)[name] !== undefined)

const isGuest = (value: unknown): value is GuestDescription => has(value, 'vmid', 'node')
const isStorage = (value: unknown): value is StorageDescription => has(value, 'id', 'type', 'content', 'total')
const isUser = (value: unknown): value is UserDescription => has(value, 'userid')
const isRealm = (value: unknown): value is OpenIdRealm => has(value, 'realm', 'clientId')
const isAcl = (value: unknown): value is AclDescription => has(value, 'path', 'ugid', 'roleid')

/** Merges a partial description into the world. Objects with the same key are replaced. */
export function patchWorld(world: World, body: JsonFields): void {
  for (const guest of arrayField(body, 'guests').filter(isGuest)) addGuest(world, guest)
  for (const storage of arrayField(body, 'storages').filter(isStorage))
    world.storages.set(storage.id, makeStorage(storage, world.now()))
  const access = jsonFieldsOf(body.access)
  for (const realm of arrayField(access, 'realms').filter(isRealm)) world.access.realms.set(realm.realm, realm)
  for (const user of arrayField(access, 'users').filter(isUser)) world.access.addUser(user)
  for (const entry of arrayField(access, 'acl').filter(isAcl)) world.access.addAcl(entry)
  const remove = jsonFieldsOf(body.remove)
  for (const vmid of arrayField(remove, 'guests')) world.guests.delete(Number(vmid))
  for (const id of arrayField(remove, 'storages')) world.storages.delete(String(id))
  for (const id of arrayField(remove, 'users')) world.access.users.delete(String(id))
  world.access.changed()
  world.touch()
}
