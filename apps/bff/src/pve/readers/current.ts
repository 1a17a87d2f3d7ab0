import type { Current } from '@steward/diagnostics'

/** PVE gives QEMU three seconds to answer. */
const frozenAfterMs = 2500

type RawCurrent = { status: string; qmpstatus?: string | undefined; 'running-qemu'?: string | undefined }
/**
 * For a QEMU that does not answer, PVE waits three seconds and leaves its fields out. They are also missing for a
 * moment while a guest starts, wakes or is rolled back, but then the answer comes at once (docs/pve-behaviour.md §7.7).
 */
export function currentOf(data: RawCurrent, tookMs: number): Pick<Current, 'status' | 'qmpstatus' | 'qemuAnswers'> {
  const told = data['running-qemu'] !== undefined || data.qmpstatus !== 'running'
  return {
    status: data.status,
    qmpstatus: data.qmpstatus ?? null,
    qemuAnswers: data.status !== 'running' || told || tookMs < frozenAfterMs,
  }
}
