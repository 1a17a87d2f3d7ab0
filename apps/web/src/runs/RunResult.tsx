import type { RunRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { api, invalidate, q, useSubmit } from '../api/index.ts'
import { FormError, useClusterId } from '../facts/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Button, cx, Quote, State } from '../ui/index.ts'
import { drawnAs, isOver, shownState } from './run-states.ts'
import { repeatsWords, sayRun } from './say-run.ts'
import type { RunHere } from './use-run-here.ts'

type Props = { run: RunRow; here: RunHere; short?: boolean }

/** The result of an action, beside its button: its state, the undo, the next action and a link to the run. */
export function RunResult({ run, here, short = false }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { mark, tone } = drawnAs(run)
  const word = t(`run:state-${shownState(run)}`)
  return (
    <span className={cx('inline-flex flex-wrap items-center gap-2 text-sm', !short && 'pb-4')} role="status">
      <State mark={mark} tone={tone}>
        {short ? word : t('run:offWhy', { what: sayRun(t, run.title), reason: word })}
      </State>
      {isOver(run) && <After run={run} here={here} short={short} />}
      <Link {...paths.run(cluster, run.id)} className="link">
        {t('run:details')}
      </Link>
    </span>
  )
}

function After({ run, here, short }: Required<Props>) {
  const t = useT()
  const params = { cluster: useClusterId(), run: String(run.id) }
  const { data } = useQuery(q('readRun', { params }))
  const undo = useSubmit(async () => {
    await api.decideRun({ params, body: { what: 'undo' } })
    await invalidate('listRuns')
  })
  if (!data) return null
  const failed = data.steps.find(({ state }) => state === 'failed')
  return (
    <>
      {!short && failed?.problem && sayRun(t, failed.problem)}
      {!short && failed?.words && !repeatsWords(failed) && <Quote text={failed.words} max={200} />}
      {data.may.undo && (
        <Button size="small" busy={undo.busy} onClick={() => undo.run()}>
          {t('run:undo')}
        </Button>
      )}
      {!short &&
        data.next
          .filter(({ ask = false }) => !ask)
          .map((next) => (
            <Button key={JSON.stringify(next)} busy={here.busy} onClick={() => here.press(next)}>
              {sayRun(t, next.title)}
            </Button>
          ))}
      <FormError error={undo.error} />
    </>
  )
}
