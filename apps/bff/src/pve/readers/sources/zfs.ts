import type { ZfsPoolStatus } from '@steward/diagnostics'
import { PveError, type CallReply } from '@steward/pve-client'
import { formerPathIn, hasLostZfsData, parseZfsDamage } from '@steward/pve-format'
import { ZfsPoolName } from '@steward/runbooks'
import { recordReading } from '../reading-store.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext } from '../scheduler/round.ts'
import { readableNodes } from './pvestatd.ts'

type Vdev = NonNullable<CallReply<'nodeZfsPool'>['children']>[number]

/** A node without the ZFS tools reports an error; it has no pools. */
const listPools = (node: string, { api, signal }: RoundContext): Promise<CallReply<'nodeZfs'>> =>
  api.call('nodeZfs', { node }, { signal }).then(
    ({ data }) => data,
    (error: unknown) => {
      if (error instanceof PveError && /zfsutils-linux not installed|binary not installed/.test(error.reason)) return []
      throw error
    },
  )

/** A node's pools, each with its errors and devices. */
export async function readZfs(node: string, context: RoundContext): Promise<ZfsPoolStatus[]> {
  const { api, signal } = context
  const pools: ZfsPoolStatus[] = []
  for (const pool of await listPools(node, context)) {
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
      ...(hasLostZfsData(status?.data.errors) && { damage: await readDamage(node, pool.name, context) }),
    })
  }
  return pools
}

/** Only the node's shell names the damaged files. */
async function readDamage(node: string, pool: string, context: RoundContext): Promise<ZfsPoolStatus['damage']> {
  const shell = ZfsPoolName.safeParse(pool).success ? context.failureSources?.shell(node) : null
  const printed = await shell?.({ name: 'zfs-damage', pool })
  return (printed?.status === 0 ? parseZfsDamage(printed.output) : null) ?? undefined
}

const healthEverySec = 90
const missingEverySec = 15

const healthOf = (pools: readonly { name: string; health: string }[]): string =>
  pools
    .map(({ name, health }) => `${name} ${health}`)
    .toSorted()
    .join()

/** One cheap call for each node with pools. If their list has changed, their details are read too. */
export const zfsHealthRound: PollingRound = {
  id: 'zfsHealth',
  section: null,
  everySec: { watched: healthEverySec, idle: healthEverySec },
  slow: true,
  // Other readings can wait a minute for their turn.
  urgent: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets(context) {
    const { gathered, clusterState, nowSec } = context
    const rows = [...clusterState.storages.values()]
    const lacking = new Set(rows.flatMap(({ node, fault }) => (fault?.reason === 'pool-missing' ? node : [])))
    return readableNodes(context).flatMap((id) => {
      if (lacking.has(id)) return { id, due: String(Math.floor(nowSec() / missingEverySec)) }
      return gathered.inputs.nodeZfs.read.get(id)?.value.length ? { id } : []
    })
  },
  async read({ id: node }, context) {
    const { nodeZfs } = context.gathered.inputs
    // Only a probe says why a pool is missing, and PVE's list gives no reason for one for five minutes.
    for (const { node: of, storage, kind, fault } of context.clusterState.storages.values())
      if (of === node && kind === 'zfspool' && fault?.reason === 'pool-missing' && fault.error === null)
        context.gathered.storageChecks.noteFailure({ node, text: `storage '${storage}' is not online` })
    const known = nodeZfs.read.get(node)?.value ?? []
    const listed = await listPools(node, context)
    if (healthOf(listed) === healthOf(known)) return
    function record(value: readonly ZfsPoolStatus[]) {
      recordReading(nodeZfs, node, { value, readAt: context.nowSec(), call: `GET /nodes/${node}/disks/zfs` })
      context.showNow?.()
    }
    // The details of the other pools may time out, which must not hide that one has gone.
    const remaining = known.filter(({ name }) => listed.some((pool) => pool.name === name))
    if (remaining.length < known.length) record(remaining)
    record(await readZfs(node, context))
  },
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
