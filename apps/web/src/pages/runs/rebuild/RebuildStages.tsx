import type { RebuildStage, RunReply } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { alreadyQuotesPveMessage, translateRunMessage } from '../../../runs/index.ts'
import { Section, StatusLabel, UntrustedText } from '../../../ui/index.ts'
import { ManualStep, type useManualStep } from '../../manual-step/index.ts'
import { RepairStep } from '../../quorum-repair/index.ts'

const stages: readonly RebuildStage[] = [
  'network',
  'cluster',
  'system',
  'storages',
  'guests',
  'backups',
  'users',
  'jobs',
  'firewall',
  'start',
]

type Props = { run: RunReply } & ReturnType<typeof useManualStep>

/** A rebuild's many steps as a short line, with the terminal in the stage that needs it. */
export function RebuildStages({ run, manual, onRunning }: Props) {
  const t = useT()
  const shown = stages
    .map((stage) => ({ stage, steps: run.steps.filter(({ id }) => id.startsWith(`${stage}-`)) }))
    .filter(({ steps }) => steps.length > 0)
  const isActive = run.state === 'running' || run.state === 'paused'
  const current =
    run.steps.find(({ title }) => JSON.stringify(title) === JSON.stringify(manual?.title)) ??
    run.steps.find(({ state }) => state === 'doing' || (!isActive && state === 'failed')) ??
    run.steps.findLast(({ state }) => state !== 'waiting')
  const position = Math.max(
    0,
    shown.findIndex(({ steps }) => current && steps.includes(current)),
  )
  return (
    <Section
      bare
      label={translateRunMessage(t, run.title)}
      small={t('run:stepOf', { step: position + 1, total: shown.length })}
    >
      <ol className="pt-2.5">
        {shown.map(({ stage, steps }, index) => (
          <RepairStep
            key={stage}
            number={index + 1}
            state={
              index === position
                ? 'now'
                : steps.every(({ state }) => state === 'done' || state === 'skipped')
                  ? 'done'
                  : 'wait'
            }
            title={index === position && manual ? translateRunMessage(t, manual.title) : t(`rebuild:stage-${stage}`)}
          >
            {steps.map((step) => step.state === 'failed' && <Failure key={step.id} {...step} />)}
            {index === position && manual && <ManualStep manual={manual} owner={run.user} onRunning={onRunning} />}
            {index === position && isActive && current && (
              <StatusLabel mark="busy" wrap>
                {manual ? t('run:watching') : translateRunMessage(t, current.title)}
              </StatusLabel>
            )}
          </RepairStep>
        ))}
      </ol>
    </Section>
  )
}

function Failure({ title, problem, words }: RunReply['steps'][number]) {
  const t = useT()
  return (
    <div>
      <StatusLabel mark="critical" tone="critical" wrap>
        {translateRunMessage(t, title)}
      </StatusLabel>
      {problem && <p>{translateRunMessage(t, problem)}</p>}
      {words && !alreadyQuotesPveMessage({ problem, words }) && <UntrustedText text={words} max={400} mono />}
    </div>
  )
}
