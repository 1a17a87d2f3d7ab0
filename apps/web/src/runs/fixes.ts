import type { RunbookId, RunRequest } from '@steward/contracts'

export type GuestFixAction = 'rescue' | 'clear-lock' | 'unmount' | 'resume'

/** The run that fixes a guest's problem, by the name of its guide or rule; null if the user is not offered one. */
export function guestFixRunFor(
  fix: string,
  vmid: number,
  offered: ReadonlySet<RunbookId>,
): (RunRequest & { act: GuestFixAction }) | null {
  const act = acts[fix]
  if (!act) return null
  const request = requestFor(act, vmid)
  return offered.has(request.runbook) ? { ...request, act } : null
}

function requestFor(act: GuestFixAction, vmid: number): RunRequest {
  if (act === 'rescue') return { runbook: 'guest-rescue', input: { vmid, after: 'off' } }
  if (act === 'resume') return { runbook: 'guest-power', input: { vmid, action: 'resume' } }
  return { runbook: 'guest-clear-lock', input: { vmid } }
}

const acts: Readonly<Record<string, GuestFixAction>> = {
  'end-waiting-shutdown': 'rescue',
  'lock-left-over': 'clear-lock',
  'clear-left-over-lock': 'clear-lock',
  'unmount-container': 'unmount',
  'unmount-mounted': 'unmount',
  'resume-paused': 'resume',
  'resume-hibernated': 'resume',
  'resume-hibernated-guest': 'resume',
  'resume-or-stop': 'resume',
}
