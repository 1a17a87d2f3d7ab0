import type { ManualStep, RunReply, StepState, TranslatableMessage } from '@steward/contracts'
import { decisions } from './decisions.ts'
import { textOf } from './session.ts'
import type { Translate } from './strings.ts'

const stepLabels: Readonly<Partial<Record<StepState, Parameters<Translate>[0]>>> = {
  doing: 'state-running',
  done: 'state-succeeded',
  skipped: 'state-skipped',
  failed: 'state-failed',
  undone: 'state-undone',
  'undo-failed': 'state-failed',
}

const textsOf = (...messages: (TranslatableMessage | null | undefined)[]): string[] =>
  messages.flatMap((message) => (message ? textOf(message) : []))

/** A line for each child run or step that has begun. */
export function progressOf({ children, runs, steps }: RunReply, t: Translate): [key: string, line: string][] {
  if (children)
    return runs.map(({ id, state, title, told, stepsDone, stepsTotal }) => {
      const label = state === 'running' ? `${t('state-running')} ${stepsDone}/${stepsTotal}` : t(`state-${state}`)
      return [String(id), `${label}${t('colon')}${textsOf(title, told).join(' – ')}`]
    })
  return steps.flatMap(({ id, state, title, problem, unneeded }): [string, string][] => {
    const label = stepLabels[state]
    return label && !unneeded ? [[id, `${t(label)}${t('colon')}${textsOf(title, problem).join(' – ')}`]] : []
  })
}

export function formatPause(run: RunReply, t: Translate): string[] {
  const reasons = [run, ...run.runs].flatMap(({ pausedFor }) => (pausedFor ? t(`paused-${pausedFor}`) : []))
  return [...new Set(reasons), ...(run.manual ? formatManualStep(run.manual, t) : [])]
}

const formatManualStep = ({ title, says, risk, commands }: ManualStep, t: Translate): string[] => [
  ...textsOf(title, says, risk).map((line) => `  ${line}`),
  ...commands.flatMap((command) => {
    const [place, lines] =
      command.kind === 'node' ? [command.node ?? t('any-node'), [command.line]] : [command.on, command.lines]
    return [`  ${place}:`, ...lines.map((line) => `    ${line}`)]
  }),
]

/** The result of a run, or the decision that it waits for. */
export function formatEnd(run: RunReply, t: Translate): string[] {
  const { id, state, result, steps, may } = run
  const details = [
    ...textsOf(run.problem, run.left, run.asks?.says),
    ...steps.flatMap((step) => (step.state.endsWith('failed') && step.words ? `PVE: ${step.words}` : [])),
    ...result.unfinished.map(({ name, problem }) => [name, ...textsOf(problem)].join(t('colon'))),
  ]
  const offered = Object.entries(decisions).flatMap(([name, { offeredBy }]) => (may[offeredBy] ? name : []))
  if (run.endedAt === null && offered.length > 0) {
    const undos = steps.flatMap((step) => (may.undo && step.state === 'done' ? textsOf(step.undo?.says) : []))
    details.push(t('decide', { id, decisions: offered.join(' | ') }), ...undos.map((line) => `  undo: ${line}`))
  }
  return [
    `${t(`state-${state}`)}${t('colon')}${textOf(result.outcome ?? run.title)}`,
    ...details.map((line) => `  ${line}`),
  ]
}
