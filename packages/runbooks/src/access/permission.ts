import { isOwnHolder } from '@steward/contracts'
import { pveshAct, type PveAct } from '../acts.ts'
import { defineResource, editAction, rowAction, say, type Permission } from '../resource/index.ts'
import { reviewerFor } from './guard/review.ts'
import { accessOf, usersTab } from './list-context.ts'
import { isGroup, isToken, parsePermissionId, privilegesOfRole, type AclEntry } from './model/config.ts'
import { describeGrants, scopeOf } from './model/describe.ts'
import { typicalPath } from './model/evaluate.ts'
import { permissionList } from './model/read.ts'

/** `propagate` null removes the entry. */
export function aclAct({ holder, path, role }: AclEntry, propagate: boolean | null): PveAct {
  const who = isGroup(holder) ? { groups: holder.slice(1) } : { [isToken(holder) ? 'tokens' : 'users']: holder }
  const how = propagate === null ? { delete: '1' } : { propagate: propagate ? '1' : '0' }
  return pveshAct('PUT /access/acl', { parameters: { path, roles: role, ...who, ...how } })
}

const allocating: Readonly<Record<string, string>> = {
  guest: 'VM.Allocate',
  storage: 'Datastore.Allocate',
  pool: 'Pool.Allocate',
}

/** A user who can allocate an object can grant their own privileges for it. */
export function grantPermission(path: string): Permission {
  const or = allocating[scopeOf(path)]
  return { path, privilege: 'Permissions.Modify', ...(or && { or }) }
}

export const permissionResource = defineResource({
  ...permissionList,
  kind: 'permission',
  source: 'pve-access-control: src/PVE/API2/ACL.pm',
  noun: 'permission',
  calls: ['PUT /access/acl'],
  actOf: ({ id, to }) => aclAct(parsePermissionId(id), to && to['propagate'] !== '0'),
  privilege: { privilege: 'Permissions.Modify', or: 'VM.Allocate' },
  permissions: ({ id }) => [grantPermission(parsePermissionId(id).path)],
  noEffects: 'changes only who has access',
  versionedAs: 'acl',
  reviewer: reviewerFor('permission'),
  list: {
    ...usersTab,
    isFolded: true,
    purpose: 'access.permissions-purpose',
    async describe({ id, settings }, context) {
      const { holder, path, role } = parsePermissionId(id)
      const config = await accessOf(context)
      const isInherited = settings['propagate'] !== '0'
      const grant = {
        path: isInherited ? typicalPath(path) : path,
        privileges: privilegesOfRole(config, role),
        roles: [role],
      }
      return {
        name: `${holder} · ${path}`,
        note: role,
        settings: { ...settings, role },
        isOwn: isOwnHolder(holder),
        meaning: [
          ...describeGrants(config, [grant], { guests: context.guests, now: context.now() }),
          ...(isInherited || scopeOf(path) === 'guest' ? [] : [say('access.not-inherited')]),
        ],
        actions: [
          editAction('permission-edit', { id }),
          rowAction('resource.verb-remove', 'permission-remove', { id }),
        ],
      }
    },
  },
})
