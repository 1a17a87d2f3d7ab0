import type { DemoInfo } from '@steward/contracts'
import { useRouter } from '@tanstack/react-router'
import { useId, useState } from 'react'
import { api, toApiError } from '../api/index.ts'
import { errorWords } from '../facts/index.ts'
import { type T, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Mark } from '../ui/index.ts'

/** The simulated world can be put into trouble, to see what Steward says before it is real. */
export function DemoStrip({ demo }: { demo: DemoInfo }) {
  const t = useT()
  const router = useRouter()
  const id = useId()
  const [state, setState] = useState<{ busy: boolean; problem: string | null }>({ busy: false, problem: null })
  const rehearse = async (scenario: string) => {
    setState({ busy: true, problem: null })
    try {
      const { cluster } = await api.chooseScenario({ body: { scenario } })
      // Another world begins: nothing of the old one may be asked again or still be shown.
      location.assign(router.buildLocation(paths.overview(cluster)).publicHref)
    } catch (error) {
      setState({ busy: false, problem: errorWords(toApiError(error), t) })
    }
  }
  return (
    <aside
      className="flex flex-wrap items-center gap-x-4 gap-y-1 border-b border-line px-gutter py-1.5 text-sm text-ink-2"
      aria-label={t('shell:demo')}
    >
      <span className="max-sm:hidden">{t('shell:demo')}</span>
      <label htmlFor={id}>{t('shell:fireDrill')}</label>
      <select
        id={id}
        className="min-h-7 max-w-full rounded-md border border-line-2 bg-sheet px-1.5 text-ink max-sm:flex-1 touch:min-h-touch"
        value={demo.scenario}
        disabled={state.busy}
        onChange={(event) => void rehearse(event.target.value)}
      >
        {demo.scenarios.map((scenario) => (
          <option key={scenario} value={scenario}>
            {sayScenario(t, scenario)}
          </option>
        ))}
      </select>
      {state.busy && <Mark name="busy" />}
      {state.problem !== null && <span className="text-critical">{state.problem}</span>}
    </aside>
  )
}

const known = [
  'home-lab',
  'healthy',
  'first-installation',
  'zfs-at-home',
  'two-nodes',
  'small-firm',
  'upgraded',
  'broken-everything',
  'neglected',
  'worn',
  'single-node',
  'two-nodes-one-down',
  'half-repaired',
  'three-nodes-one-dead',
  'maintenance',
  'split',
  'ghost-node',
  'hung-shutdown',
  'stale-locks',
  'dead-storage',
  'poor-token',
  'joinable',
  'large',
] as const
/** One that is new to this page goes by its own name. */
function sayScenario(t: T, scenario: string): string {
  const found = known.find((name) => name === scenario)
  return found ? t(`shell:scenario-${found}`) : scenario
}
