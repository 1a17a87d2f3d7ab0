import type { PausedFor, RunReply, RunRow, RunState } from '@steward/contracts'
import { CommandError, NoResponse, type Outcome } from './exit-status.ts'
import { formatEnd, formatPause, progressOf } from './format-run.ts'
import { withReconnect, type Session } from './session.ts'

const endsByItself: ReadonlySet<PausedFor> = new Set(['pve', 'busy', 'time'])
const waitsForPerson = ({ pausedFor }: RunRow): boolean => pausedFor !== null && !endsByItself.has(pausedFor)

/** Prints a run's progress until it ends or needs a person. `goal` is the state that counts as success. */
export async function followRun(id: number, session: Session, goal: RunState = 'succeeded'): Promise<Outcome> {
  const { terminal, t, clock } = session
  terminal.interruptNote = t('continues', { id })
  const printed = new Map<string, string>()
  let lastPause = ''
  for (;;) {
    const run = await readRun(id, session)
    for (const [key, line] of progressOf(run, t)) {
      if (printed.get(key) !== line) terminal.print(`[${run.stepsDone}/${run.stepsTotal}] ${line}`)
      printed.set(key, line)
    }
    if (run.endedAt !== null || run.state === 'needs-attention' || run.asks) return finish(run, goal, session)
    const pause = formatPause(run, t)
    if (pause.join() !== lastPause) terminal.print(...pause)
    lastPause = pause.join()
    if (!terminal.isInteractive && !run.cancelling && [run, ...run.runs].some(waitsForPerson))
      throw new CommandError('waiting', t('continues', { id }))
    await clock.sleep(1000)
  }
}

const readRun = (id: number, session: Session): Promise<RunReply> =>
  withReconnect(session, () => session.api<RunReply>(`/runs/${id}`)).catch((error: unknown) => {
    throw error instanceof NoResponse
      ? new CommandError('noAccess', ...error.lines, session.t('continues', { id }))
      : error
  })

async function finish(run: RunReply, goal: RunState, session: Session): Promise<Outcome> {
  const { terminal, t } = session
  terminal.print('', ...formatEnd(run, t))
  // A batch ends although some of its child runs wait for a decision.
  const undecided = run.runs.filter(({ state }) => state === 'needs-attention')
  for (const { id } of undecided) terminal.print('', ...formatEnd(await readRun(id, session), t))
  if (run.endedAt === null || undecided.length > 0) return 'waiting'
  return run.state === goal ? 'done' : 'failed'
}
