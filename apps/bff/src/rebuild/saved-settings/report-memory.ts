import { guestConfigPath, type NodeReport } from '@steward/pve-format'
import type { PveReader } from '@steward/runbooks'
import { hourMs, type Clock } from '../../runtime/clock.ts'
import { readGuestFile } from '../installations/guest-file.ts'
import { readReport } from './read-settings.ts'
import { isReportTooHeavy, withoutGuestFiles } from './without-report.ts'

type Reader = Pick<PveReader, 'get'>
type Remembered = { report: NodeReport; readAtMs: number; timedOutAtMs: number | null }

/** Long enough to plan and to confirm. */
const restMs = 10 * 60_000

async function withPresentGuests(pve: Reader, node: string, earlier: NodeReport): Promise<NodeReport> {
  const files = withoutGuestFiles(earlier.files)
  for (const { vmid, type: kind, node: at } of await pve.get('/cluster/resources', { type: 'vm' })) {
    if (at !== node || vmid === undefined || (kind !== 'qemu' && kind !== 'lxc')) continue
    const path = guestConfigPath({ kind, vmid })
    files[path] = await readGuestFile(pve, { node, kind, vmid }, { earlier: earlier.files[path], seesSecrets: true })
  }
  return { ...earlier, files }
}

export type ReportMemory = (
  pve: Reader,
  of: { node: string; installation: string | undefined },
) => Promise<NodeReport & { isEarlier?: true }>

/**
 * A report that times out also pauses the node's other slow calls, so asking for it at each attempt would fail them all.
 * The attempt that sees the timeout still fails; the next ones get the last report, with the guests as they are now.
 */
export function createReportMemory(clock: Pick<Clock, 'monotonic'>): ReportMemory {
  const remembered = new Map<string, Remembered>()
  return async (pve, { node, installation }) => {
    const key = `${node} ${installation}`
    const now = clock.monotonic()
    for (const [other, { readAtMs }] of remembered) if (now - readAtMs > hourMs) remembered.delete(other)
    const last = remembered.get(key)
    if (last && now - (last.timedOutAtMs ?? -Infinity) < restMs)
      return { ...(await withPresentGuests(pve, node, last.report)), isEarlier: true }
    try {
      const report = await readReport(pve, node)
      remembered.set(key, { report, readAtMs: now, timedOutAtMs: null })
      return report
    } catch (error) {
      if (last && isReportTooHeavy(error)) last.timedOutAtMs = clock.monotonic()
      throw error
    }
  }
}
