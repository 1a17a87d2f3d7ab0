import type { GuestCurrentStatus } from '@steward/diagnostics'

/** PVE gives QEMU three seconds to answer. */
const frozenAfterMs = 2500

type RawCurrent = { status: string; qmpstatus?: string | undefined; 'running-qemu'?: string | undefined }
/**
 * Interprets a guest's `status/current` reply. For an unresponsive QEMU, PVE waits three seconds and omits its fields.
 * They are also briefly missing while a guest starts, resumes or is rolled back, but then the reply is immediate
 * (docs/dev/pve-behaviour.md §7.7).
 */
export function interpretGuestStatus(
  data: RawCurrent,
  tookMs: number,
): Pick<GuestCurrentStatus, 'status' | 'qmpstatus' | 'qemuAnswers'> {
  const reported = data['running-qemu'] !== undefined || data.qmpstatus !== 'running'
  return {
    status: data.status,
    qmpstatus: data.qmpstatus ?? null,
    qemuAnswers: data.status !== 'running' || reported || tookMs < frozenAfterMs,
  }
}
