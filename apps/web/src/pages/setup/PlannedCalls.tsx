import type { CallResult, PlannedCall } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { CodeLine, type StatusIconName, UntrustedText, StatusLabel, Step, Steps, type Tone } from '../../ui/index.ts'

const drawn = {
  done: { mark: 'ok', tone: 'plain' },
  'already-there': { mark: 'ok', tone: 'plain' },
  failed: { mark: 'critical', tone: 'critical' },
  'not-tried': { mark: 'off', tone: 'plain' },
} as const satisfies Record<CallResult['outcome'], { mark: StatusIconName; tone: Tone }>

type Props = { calls: readonly PlannedCall[]; results: readonly CallResult[] }

/** Lists each PVE API call with its description, its request and the equivalent shell command, and then its result. */
export function PlannedCalls({ calls, results }: Props) {
  const t = useT()
  const resultOf = (call: PlannedCall) => results.findLast((result) => result.call.command === call.command)
  return (
    <Steps>
      {calls.map((call, index) => {
        const result = resultOf(call)
        return (
          <Step
            key={call.command}
            number={index + 1}
            variant={result?.outcome === 'done' || result?.outcome === 'already-there' ? 'done' : 'wait'}
            title={t(`setup:purpose-${call.purpose}`)}
            aside={
              result && <StatusLabel {...drawn[result.outcome]}>{t(`setup:outcome-${result.outcome}`)}</StatusLabel>
            }
          >
            <p className="text-ink-2">
              <code>
                {call.method} {call.path}
              </code>
            </p>
            <CodeLine command={call.command} />
            {result?.message && result.outcome !== 'already-there' && (
              <p className="mt-2 text-ink-2">
                <UntrustedText text={result.message} max={300} mono />
              </p>
            )}
          </Step>
        )
      })}
    </Steps>
  )
}
