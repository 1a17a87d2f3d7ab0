import type { PlannedStep, RunPlan, RunReply } from '@steward/contracts'
import type { ConfirmFlags } from '../confirm.ts'
import { CommandError, exitStatus } from '../exit-status.ts'
import { makeChange } from '../make-change.ts'
import type { Session } from '../session.ts'
import { translatorFor } from '../strings.ts'

export const message = (text: string) => ({ key: 'key', text })

export const configStep = (
  vmid: number,
  parameters: Record<string, string>,
  change: PlannedStep['change'],
): PlannedStep => ({
  id: 'change',
  title: { ...message('Save'), params: { vmid, name: vmid === 101 ? 'web' : 'db' } },
  act: {
    kind: 'pve',
    method: 'POST',
    path: `/nodes/alder/qemu/${vmid}/config`,
    parameters,
    shell: null,
    asRoot: false,
    at: null,
  },
  change,
  undo: null,
})

const harmlessPlan: RunPlan = {
  runbook: 'guests-wanted',
  input: {},
  subject: { kind: 'bulk', id: 'wanted' },
  title: message('Apply'),
  checks: [],
  steps: [configStep(101, { cores: '2' }, [{ what: 'cores', from: '1', to: '2' }])],
  impact: { downtime: 'none', data: 'none', says: null },
  confirm: null,
  declares: null,
  needsRoot: false,
  missing: [],
  blocked: false,
  busyWith: null,
  hash: 'h',
}

export const finishedRun = {
  id: 7,
  title: message('Apply'),
  state: 'succeeded',
  endedAt: 1,
  pausedFor: null,
  steps: [],
  runs: [],
  may: {},
  result: { unfinished: [] },
}

export type Scene = {
  plan?: Partial<RunPlan>
  guestPlan?: Partial<RunPlan>
  flags?: ConfirmFlags
  /** What the user types. Without it, there is no terminal. */
  answer?: string
  startErrors?: Error[]
  /** The replies about the run, in order. The last one repeats. */
  polls?: (Partial<Record<keyof RunReply, unknown>> | Error)[]
}

/** Makes a change on a scripted server, whose guests are web (101) and db (102). */
export async function changeIn({ plan, guestPlan, flags = {}, answer, startErrors = [], polls = [{}] }: Scene) {
  const output: string[] = []
  const starts: unknown[] = []
  let [now, polled] = [0, 0]
  function reply(path: string, body: unknown): unknown {
    if (path === '/runs/plan')
      return { ...harmlessPlan, ...(Object(body).runbook === 'guest-wanted' ? guestPlan : plan) }
    if (path === '/runs') return startErrors[starts.push(body) - 1] ?? { id: 7 }
    if (path === '/runs/7/secret') return { secret: 'new-secret' }
    const poll = polls[Math.min(polled++, polls.length - 1)]
    return poll instanceof Error ? poll : { ...finishedRun, ...poll }
  }
  const print = (...lines: string[]) => void output.push(...lines)
  const session: Session = {
    url: 'https://steward.example.org',
    cluster: 'home',
    async api(path, body) {
      const result = reply(path, body)
      if (result instanceof Error) throw result
      return Object(result)
    },
    terminal: {
      isInteractive: answer !== undefined,
      interruptNote: '',
      print,
      warn: print,
      ask: async () => answer ?? '',
    },
    t: translatorFor('en'),
    clock: { monotonic: () => now, sleep: async (ms) => void (now += ms) },
  }
  const outcome = await makeChange(harmlessPlan, flags, session).catch((error: unknown) => {
    if (!(error instanceof CommandError)) throw error
    print(...error.lines)
    return error.outcome
  })
  return { status: exitStatus[outcome], output: output.join('\n'), starts }
}
