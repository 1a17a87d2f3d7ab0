import { readPath } from '@steward/pve-client'
import type { PveReader } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'

/** Reads with the session of a user who has this privilege; null while none is signed in. */
export function signedInReader(
  cluster: Pick<Cluster, 'signedInWith'>,
  { path, privilege }: { path: string; privilege: string },
  options: { signal?: AbortSignal } = {},
): Pick<PveReader, 'get'> | null {
  const api = cluster.signedInWith(path, [privilege])
  return api && { get: (call, ...[args]) => readPath(api, call, args, options) }
}
