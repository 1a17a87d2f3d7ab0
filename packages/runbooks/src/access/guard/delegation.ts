import { propertiesOf, type RunCheck } from '@steward/contracts'
import { block, listChecks } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { noAccess, parsePermissionId, privilegesOfRole, type AccessChange, type AccessConfig } from '../model/config.ts'

/** Without Permissions.Modify, users only pass on what they have (pve-access-control: src/PVE/API2/ACL.pm). */
export async function checkDelegation(
  { kind, id, to }: AccessChange,
  config: AccessConfig,
  pve: PveReader,
): Promise<RunCheck[]> {
  const { path, role } = parsePermissionId(id)
  if (kind !== 'permission' || pve.may(path, 'Permissions.Modify')) return []
  // The value of a privilege says whether it propagates.
  const own = propertiesOf(propertiesOf(await pve.get('/access/permissions', { path }))[path])
  if ('Permissions.Modify' in own) return []
  const needed = role === noAccess ? ['Permissions.Modify'] : privilegesOfRole(config, role)
  const missing = needed.filter((name) => !(name in own))
  if (missing.length > 0)
    return [block('role', say('access.cannot-delegate', { role, path, names: listNames(missing) }))]
  return listChecks(
    to &&
      to['propagate'] !== '0' &&
      needed.some((name) => !own[name]) &&
      block('propagate', say('access.cannot-propagate', { path })),
  )
}
