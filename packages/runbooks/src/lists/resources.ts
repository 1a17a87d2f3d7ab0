import { groupResource } from '../access/group.ts'
import { permissionResource } from '../access/permission.ts'
import { roleResource } from '../access/role.ts'
import { tokenResource } from '../access/token.ts'
import { userResource } from '../access/user.ts'
import { jobResource } from '../backup-job/resource.ts'
import { firewallAliasResource, firewallGroupResource, firewallIpSetResource } from '../firewall/name-resources.ts'
import { firewallRuleResource } from '../firewall/rule-resource.ts'
import { replicationResource } from '../replication/resource.ts'
import type { Resource } from '../resource/define-resource.ts'
import { haGroupResource } from '../ha/groups.ts'
import { haResource } from '../ha/resource.ts'
import { haRuleResource } from '../ha/rules.ts'
import { storageResource } from '../storage/config/resource.ts'
import { poolResource } from './pool.ts'

/** PVE's lists that Steward edits. Run `pnpm generate` after adding one. */
export const resources: readonly Resource[] = [
  storageResource,
  haResource,
  haRuleResource,
  haGroupResource,
  jobResource,
  replicationResource,
  userResource,
  tokenResource,
  permissionResource,
  groupResource,
  roleResource,
  firewallRuleResource,
  firewallAliasResource,
  firewallIpSetResource,
  firewallGroupResource,
  poolResource,
]

export const findResource = (kind: string): Resource | null =>
  resources.find((resource) => resource.kind === kind) ?? null

/** PVE's code for each call that a resource sends. */
export const resourceSources: Readonly<Record<string, string>> = Object.fromEntries(
  resources.flatMap(({ path, entryPath, calls, source }) =>
    (calls ?? [`POST ${path}`, `PUT ${entryPath}`, `DELETE ${entryPath}`]).flatMap((call) =>
      ['qemu', 'lxc'].map((kind) => [call.replace('{kind}', kind), source]),
    ),
  ),
)
