import type { SavedGuest, SavePointRow } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { api, toApiError, useNow, useSession } from '../../api/index.ts'
import { ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  Button,
  ButtonLink,
  Entries,
  Entry,
  UntrustedText,
  WithRunStrings,
  Section,
  StatusLabel,
} from '../../ui/index.ts'
import { toPlanSearch } from '../run-request.ts'
import { isRunFinished } from '../run-states.ts'
import { startOrConfirm } from '../start-or-confirm.ts'
import { useOfferedRunbooks, useRuns } from '../use-runs.ts'

/** The cluster's save points, refetched when one is created, used or removed. */
function useSavePoints() {
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const changes = useRuns().rows.flatMap((run) =>
    run.changes?.includes('save-points') && isRunFinished(run) ? [`${run.id} ${run.state}`] : [],
  )
  return useQuery({
    queryKey: ['listSavePoints', cluster, changes.join()],
    queryFn: ({ signal }) => api.listSavePoints({ params: { cluster } }, signal),
    placeholderData: keepPreviousData,
    // PVE is only asked for snapshots with the user's own sign-in.
    enabled: signedIn,
  })
}

/** The cluster's save points, each with its restore button. */
export function SavePoints() {
  const t = useT()
  const { data = [], error, refetch } = useSavePoints()
  const isSignedOut = useSession()?.session?.mode !== 'signed-in'
  const hasAny = useRuns().rows.some(({ runbook }) => runbook === 'save-point')
  if (data.length === 0 && !error && !(isSignedOut && hasAny)) return null
  return (
    <Section label={t('run:savePoints')}>
      {isSignedOut && <p className="text-sm text-ink-2">{t('run:savePointsSignIn')}</p>}
      {error && <ErrorNotice error={toApiError(error)} onAgain={() => void refetch()} />}
      <Entries>
        {data.map((row) => (
          <SavePoint key={row.name} row={row} />
        ))}
      </Entries>
    </Section>
  )
}

/** The save points whose snapshots take space on a storage. */
export function SavePointsOnStorage({ storage }: { storage: string }) {
  const rows = useSavePoints().data?.filter(({ storages }) => storages.includes(storage)) ?? []
  return (
    rows.length > 0 && (
      <WithRunStrings>
        <TakingSpace rows={rows} />
      </WithRunStrings>
    )
  )
}

function TakingSpace({ rows }: { rows: readonly SavePointRow[] }) {
  return (
    <div className="grid gap-2">
      <p className="text-sm font-medium">{useT()('run:savePointsOn')}</p>
      <Entries>
        {rows.map((row) => (
          <SavePoint key={row.name} row={row} />
        ))}
      </Entries>
    </div>
  )
}

function SavePoint({ row }: { row: SavePointRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { label, at, until, guests, missing, unread } = row
  const cluster = useClusterId()
  const removal = useRuns().rows.find(
    (run) => run.follows !== undefined && run.subject.id === row.name && !isRunFinished(run),
  )
  const isExpired = !row.isKept && until <= now
  return (
    <Entry aside={guests.length > 0 && <Acts row={row} />}>
      <p className="font-medium wrap-anywhere">
        <UntrustedText text={label} max={60} />
      </p>
      <p className="text-sm text-ink-2">
        {t('run:savePointOf', { count: guests.length, time: formatDateTime(at, locale) })}
        {!isExpired && ' · '}
        {row.isKept && t('run:savePointKept')}
        {!isExpired &&
          !row.isKept &&
          (removal ? (
            <Link {...paths.run(cluster, removal.id)} className="link">
              {t('run:savePointRemoved', { time: formatDateTime(until, locale) })}
            </Link>
          ) : (
            t('run:savePointUntil', { time: formatDateTime(until, locale) })
          ))}
      </p>
      {isExpired && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {t('run:savePointExpired', { time: formatDateTime(until, locale) })}
        </StatusLabel>
      )}
      {missing.length > 0 && (
        <StatusLabel mark="warn" wrap>
          <Named prefix={t('run:savePointMissing')} guests={missing} />
        </StatusLabel>
      )}
      {unread.length > 0 && (
        <StatusLabel mark="unknown" wrap>
          <Named prefix={t('run:savePointUnread')} guests={unread} />
        </StatusLabel>
      )}
    </Entry>
  )
}

const Named = ({ prefix, guests }: { prefix: string; guests: readonly SavedGuest[] }) => (
  <>
    {prefix} <UntrustedText text={guests.map(({ name }) => name).join(', ')} max={300} />
  </>
)

/** A save point's buttons. Restore and remove open their plan first. */
function Acts({ row: { name, label, guests, isKept } }: { row: SavePointRow }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const input = { name, vmids: guests.map(({ vmid }) => vmid) }
  const keep = () => {
    const runs = guests.map(({ vmid }) => ({ runbook: 'guest-snapshot-keep', input: { vmid, name } }))
    void startOrConfirm(cluster, { runbook: 'many', input: { runs } }, t('actions:keep'))
  }
  const acts = (
    [
      { runbook: 'save-point-return', word: t('run:savePointReturn') },
      { runbook: 'save-point-remove', word: t('run:savePointRemove') },
    ] as const
  ).filter(({ runbook }) => offered.has(runbook))
  return (
    <span className="flex flex-wrap gap-2">
      {!isKept && offered.has('guest-snapshot-keep') && (
        <Button size="small" aria-label={`${t('actions:keep')}: ${label}`} onClick={keep}>
          {t('actions:keep')}
        </Button>
      )}
      {acts.map(({ runbook, word }) => (
        <ButtonLink
          key={runbook}
          size="small"
          aria-label={`${word}: ${label}`}
          {...paths.planRun(
            cluster,
            toPlanSearch(
              runbook === 'save-point-remove' ? { runbook, input: { ...input, evenIfKept: true } } : { runbook, input },
            ),
          )}
        >
          {word}
        </ButtonLink>
      ))}
    </span>
  )
}
