import { propertiesOf } from '@steward/contracts'
import { hasPrivilegeAt } from '../../../pve/permissions/visibility.ts'
import type { Actor } from '../../../users/access/actor.ts'

type Deps = {
  /** The key that identifies a cluster's own notifications to Steward, as PVE expects it. */
  keyOf: (cluster: string) => Promise<string>
}

/** Users who may not change the cluster do not get the key, not even encrypted. */
export async function withNotificationKey(input: unknown, { cluster, user }: Actor, { keyOf }: Deps): Promise<unknown> {
  const permissions = cluster.userAccess.get(user)?.permissions ?? {}
  if (!hasPrivilegeAt(permissions, '/', 'Sys.Modify')) return input
  return { key: await keyOf(cluster.record.id), ...propertiesOf(input) }
}
