import type { TranslatableMessage } from '@steward/contracts'
import { hasLostZfsData, parseZfsScan, type ZfsScan } from '@steward/pve-format'
import type { Pool } from '@steward/verdicts/disks'
import * as z from 'zod'
import { ZfsPoolName } from '../channel/commands.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'

export const PoolInput = z.object({ node: nodeName, pool: ZfsPoolName.describe('The name of the ZFS pool') })
export type PoolInput = z.infer<typeof PoolInput>

export function scanOf(pool: Pool | null | undefined): ZfsScan | null {
  const scan = parseZfsScan(pool?.scan)
  return scan === 'never' ? null : scan
}

export const isScanning = (pool: Pool | null | undefined, kind: ZfsScan['kind']): boolean =>
  scanOf(pool)?.kind === kind && scanOf(pool)?.state === 'running'

export const hasDamagedData = (pool: Pool | null | undefined): boolean => hasLostZfsData(pool?.errors)

/** Why no work on a pool can begin. A command for a suspended pool would hang. */
export function whyPoolIsBusy({ node, pool }: PoolInput, found: Pool | null | undefined): TranslatableMessage | null {
  if (!found) return say('zfs.missing', { node, pool })
  if (found.health !== 'ONLINE' && found.health !== 'DEGRADED') return say('zfs.failed', { pool, health: found.health })
  return isScanning(found, 'resilver') ? say('zfs.resilvering', { pool }) : null
}
