import type { ZfsPoolStatus } from '@steward/diagnostics'
import { PveError, type CallReply } from '@steward/pve-client'
import { formerPathIn } from '@steward/pve-format'
import type { RoundContext } from '../scheduler/round.ts'

type Vdev = NonNullable<CallReply<'nodeZfsPool'>['children']>[number]

/** A node's pools, each with its errors and devices. A node without the ZFS tools reports an error; it has no pools. */
export async function readZfs(node: string, { api, signal }: RoundContext): Promise<ZfsPoolStatus[]> {
  const listed = await api.call('nodeZfs', { node }, { signal }).catch((error: unknown) => {
    if (error instanceof PveError && /zfsutils-linux not installed|binary not installed/.test(error.reason)) return null
    throw error
  })
  const pools: ZfsPoolStatus[] = []
  for (const pool of listed?.data ?? []) {
    // `zpool status` can fail for a damaged pool, whose state in the list must still be reported.
    // PVE also refuses a name that is not a valid storage ID.
    const status = await api.call('nodeZfsPool', { node, name: pool.name }, { signal }).catch((error: unknown) => {
      if (error instanceof PveError && (pool.health !== 'ONLINE' || error.kind === 'bad-request')) return null
      throw error
    })
    pools.push({
      ...pool,
      errors: status?.data.errors,
      scan: status?.data.scan ?? status?.data.scrub,
      devices: status?.data.children?.flatMap(devicesIn),
    })
  }
  return pools
}

/** The disks below a vdev. A mirror's own state only repeats theirs. */
const devicesIn = ({
  name,
  state = '',
  msg = '',
  read = 0,
  write = 0,
  cksum = 0,
  children = [],
}: Vdev): NonNullable<ZfsPoolStatus['devices']> =>
  children.length > 0
    ? children.flatMap(devicesIn)
    : [{ name, formerPath: formerPathIn(msg), state, errors: read + write + cksum }]
