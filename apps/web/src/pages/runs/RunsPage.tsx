import type { RunRow } from '@steward/contracts'
import { lazy, Suspense, useState, type ReactNode } from 'react'
import { useIsClusterAdmin, useSession } from '../../api/index.ts'
import { FormError, useCluster, useClusterId, ClusterFrame } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { SavePoints, groupRuns, runLabel, translateRunMessage, useRunsWithChildren } from '../../runs/index.ts'
import { Button, EmptyState, Loading, WithRunStrings, Section } from '../../ui/index.ts'
import { ActivityHead, ActivitySearch, DaySections, useActivityFilter } from '../activity/index.ts'
import { RunList } from './RunList.tsx'
import { useOlderRuns } from './use-older-runs.ts'

export function RunsPage() {
  return (
    <WithRunStrings fallback={<Loading rows={6} />}>
      <Runs />
    </WithRunStrings>
  )
}

function Runs() {
  const t = useT()
  const { rows: newest, isLoading, error, again } = useRunsWithChildren()
  const { rows, ...older } = useOlderRuns(newest)
  return (
    <>
      <ActivityHead tab="changes" lead={t('run:lead')} aside={<FreezeControl />} />
      <ClusterFrame source={{ isLoading, error, again }} rows={6}>
        {rows.length === 0 ? (
          <>
            {older.mayHaveOlder && !older.isComplete ? (
              <>
                <EmptyState title={t('run:noneRecent')} />
                <OlderRuns {...older} />
              </>
            ) : (
              <EmptyState title={t('run:none')}>{t('run:noneWhy')}</EmptyState>
            )}
            <SavePoints />
          </>
        ) : (
          <WorkList rows={rows} older={<OlderRuns {...older} />} />
        )}
      </ClusterFrame>
    </>
  )
}

const maxShown = 50

function OlderRuns({ isComplete, mayHaveOlder, busy, error, load }: Omit<ReturnType<typeof useOlderRuns>, 'rows'>) {
  const t = useT()
  if (isComplete) return <p className="text-sm text-ink-2">{t('run:noOlder')}</p>
  if (!mayHaveOlder) return null
  return (
    <div className="flex flex-wrap items-center gap-2 pt-3">
      <Button busy={busy} onClick={() => load()}>
        {t('run:older')}
      </Button>
      <FormError error={error} />
    </div>
  )
}

function WorkList({ rows, older }: { rows: readonly RunRow[]; older: ReactNode }) {
  const t = useT()
  const matches = useActivityFilter()
  const children = Map.groupBy(rows, ({ parent }) => parent)
  const textsOf = ({ id, title, user, subject }: RunRow) => [
    runLabel(id),
    translateRunMessage(t, title),
    user,
    subject.id,
  ]
  const piles = groupRuns(rows.filter((run) => matches([run, ...(children.get(run.id) ?? [])].flatMap(textsOf))))
  return (
    <>
      <ActivitySearch />
      {piles.needsYou.length > 0 && <Pile label={t('run:needsYou')} runs={piles.needsYou} />}
      <Pile label={t('run:underWay')} runs={piles.underWay} />
      <SavePoints />
      {piles.waiting.length > 0 && <Pile label={t('run:waiting')} small={t('run:waitingSmall')} runs={piles.waiting} />}
      <Pile label={t('run:finished')} runs={piles.finished} byDay>
        {older}
      </Pile>
    </>
  )
}

/** `children` follow the list once all of it is shown. */
type PileProps = { label: string; small?: string; runs: readonly RunRow[]; byDay?: boolean; children?: ReactNode }

function Pile({ label, small, runs, byDay = false, children }: PileProps) {
  const t = useT()
  const [all, setAll] = useState(false)
  const shown = all ? runs : runs.slice(0, maxShown)
  return (
    <Section label={label} small={small}>
      {runs.length === 0 ? (
        <p className="text-sm text-ink-2">{t('run:nothingHere')}</p>
      ) : byDay ? (
        <DaySections items={shown} timeOf={(run) => run.endedAt ?? run.startedAt}>
          {(ofDay) => <RunList runs={ofDay} />}
        </DaySections>
      ) : (
        <RunList runs={shown} />
      )}
      {shown.length < runs.length ? (
        <Button onClick={() => setAll(true)}>{t('run:showAll', { count: runs.length })}</Button>
      ) : (
        children
      )}
    </Section>
  )
}

const FreezeDialog = lazy(() => import('./FreezeDialog.tsx').then((module) => ({ default: module.FreezeDialog })))

/** The button that pauses all changes. Its dialog has a URL, so that menus and the palette can link to it. */
function FreezeControl() {
  const t = useT()
  const cluster = useClusterId()
  const { clusterStatus: source } = useCluster()
  const { search, change } = useUrlSearch()
  const administers = useIsClusterAdmin(cluster)
  const name = useSession()?.clusters.find(({ id }) => id === cluster)?.name ?? cluster
  if (!administers || !source) return null
  return (
    <>
      <Button onClick={() => change({ do: 'freeze' })}>{t(source.freeze ? 'run:thaw' : 'run:freeze')}</Button>
      {search.do === 'freeze' && (
        <Suspense fallback={null}>
          <FreezeDialog
            cluster={cluster}
            name={name}
            freeze={source.freeze}
            onClose={() => change({ do: undefined })}
          />
        </Suspense>
      )}
    </>
  )
}
