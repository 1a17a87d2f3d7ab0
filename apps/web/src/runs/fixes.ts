import type { RunRequest } from './run-request.ts'

const power = (action: string) => (vmid: number) => ({ vmid, action })
const only = (vmid: number) => ({ vmid })

/** The run that fixes what the stuck walk or a finding found, by the guide (or the rule) it names. */
export function fixFor(fix: string, vmid: number, offered: ReadonlySet<string>): (RunRequest & { act: FixAct }) | null {
  const found = fixes[fix]
  return found && offered.has(found.runbook) ? { ...found, input: found.input(vmid) } : null
}
export type FixAct = 'rescue' | 'clear-lock' | 'unmount' | 'resume'

const fixes: Readonly<Record<string, { act: FixAct; runbook: string; input(vmid: number): unknown }>> = {
  'end-waiting-shutdown': {
    act: 'rescue',
    runbook: 'guest-rescue',
    input: (vmid) => ({ vmid, after: 'off' }),
  },
  'lock-left-over': { act: 'clear-lock', runbook: 'guest-clear-lock', input: only },
  'clear-left-over-lock': { act: 'clear-lock', runbook: 'guest-clear-lock', input: only },
  'unmount-container': { act: 'unmount', runbook: 'guest-clear-lock', input: only },
  'unmount-mounted': { act: 'unmount', runbook: 'guest-clear-lock', input: only },
  'resume-paused': { act: 'resume', runbook: 'guest-power', input: power('resume') },
  'resume-hibernated': { act: 'resume', runbook: 'guest-power', input: power('resume') },
  'resume-hibernated-guest': { act: 'resume', runbook: 'guest-power', input: power('resume') },
  'resume-or-stop': { act: 'resume', runbook: 'guest-power', input: power('resume') },
}
