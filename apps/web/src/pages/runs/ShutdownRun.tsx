import type { RunReply, ShutdownSummary } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { isRunFinished } from '../../runs/index.ts'
import { ButtonLink } from '../../ui/index.ts'
import { powerTextOf, ShutdownStages, StartEverything } from '../power/index.ts'
import { RunDecisionPanel, RunHeaderActions } from './Decisions.tsx'
import { PauseReason } from './PausedRunNotice.tsx'
import { RunCrumbs } from './RunCrumbs.tsx'
import { RunDetails } from './RunDetails.tsx'
import { RunHead } from './RunHead.tsx'

/** The page of a shutdown of everything, which has too many steps for a line. */
export function ShutdownRun({ run, summary }: { run: RunReply; summary: ShutdownSummary }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const phase = run.power?.phase
  const actions = isRunFinished(run) ? (
    <ButtonLink {...paths.overview(cluster)} variant="primary">
      {t('shell:overview')}
    </ButtonLink>
  ) : phase === 'off' ? (
    <StartEverything run={run} />
  ) : (
    phase !== 'starting' && <RunHeaderActions run={run} cancelNote={t('power:cancelNote')} />
  )
  return (
    <>
      <RunCrumbs subject={run.subject} id={run.id} />
      <RunHead run={run} guests={[]} headline={powerTextOf(run, t, locale)} actions={actions} />
      {/* That PVE does not answer is the purpose. */}
      {run.pausedFor !== 'pve' && <PauseReason run={run} />}
      <ShutdownStages run={run} summary={summary} />
      {!isRunFinished(run) && <RunDecisionPanel run={run} />}
      <RunDetails run={run} />
    </>
  )
}
