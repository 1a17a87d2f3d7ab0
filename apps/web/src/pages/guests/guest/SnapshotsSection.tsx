import { keptDescription, type GuestRow, type RunRequest } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { pveQuery, useNow, useSeesOnlyOwnGuests } from '../../../api/index.ts'
import { guestAuditPermission, PveQueryBoundary, useClusterId } from '../../../cluster/index.ts'
import { formatAge, formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { openFormDialog, startOrConfirm, toPlanSearch, useOfferedRunbooks } from '../../../runs/index.ts'
import { Button, ButtonLink, StatusIcon, UntrustedText, WithRunStrings, Section } from '../../../ui/index.ts'
import { toSnapshotTree, type SnapshotTreeLine } from './snapshot-tree.ts'
import { guestPathParams, useMayRun, useSnapshots } from './use-guest.ts'

export function SnapshotsSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const snapshots = useSnapshots(guest)
  // PVE knows which disks can have one.
  const feature = useQuery({
    ...pveQuery(cluster, 'guestFeature', guestPathParams(guest), { feature: 'snapshot' }),
    retry: false,
  })
  const isPossible = feature.data?.data.hasFeature !== 0
  const take = () =>
    openFormDialog(cluster, { runbook: 'guest-snapshot', guest, main: ['name'] }, t('actions:snapshot'))
  const mayRun = useMayRun()
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const action = mayRun('guest-snapshot') && isPossible && (
    <span className="flex flex-wrap justify-end gap-2">
      {mayRun('save-point') && !hasOwnGuests && (
        <ButtonLink size="small" variant="quiet" {...paths.askRun(cluster, { runbook: 'save-point', vmid: guest.id })}>
          {t('actions:save-point')}
        </ButtonLink>
      )}
      <Button size="small" icon="camera" onClick={take}>
        {t('actions:snapshot')}
      </Button>
    </span>
  )
  return (
    <Section label={t('guest:snapshots')} action={action}>
      <PveQueryBoundary query={snapshots} right={guestAuditPermission(guest.id)}>
        {(data) => {
          const lines = toSnapshotTree(data)
          if (lines.every(({ isNow }) => isNow)) return <p className="text-sm text-ink-2">{t('guest:noSnapshots')}</p>
          return (
            <ul className="text-sm">
              {lines.map((line) => (
                <Snapshot key={line.snapshot.name} line={line} guest={guest} />
              ))}
            </ul>
          )
        }}
      </PveQueryBoundary>
      {!isPossible && <p className="pt-2 text-sm text-ink-2">{t('guest:snapCannot')}</p>}
    </Section>
  )
}

function Snapshot({ line: { snapshot, depth, isNow }, guest }: { line: SnapshotTreeLine; guest: GuestRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { name, snaptime, vmstate, description } = snapshot
  return (
    <li
      style={{ '--depth': Math.min(depth, 8) }}
      className="grid grid-cols-[0.75rem_minmax(0,1fr)] items-baseline gap-x-2 border-t border-line py-2 ps-[calc(var(--depth)*1.125rem)] first:border-t-0 sm:grid-cols-[0.75rem_minmax(0,1fr)_auto_auto]"
    >
      <StatusIcon name={isNow ? 'run' : 'stop'} />
      <span>
        <span className={isNow ? 'text-ink-3' : 'font-medium'}>
          {isNow ? t('guest:snapNow') : <UntrustedText text={name} max={40} />}
        </span>
        {!isNow && vmstate === 1 && <span className="text-ink-3"> {t('guest:snapMemory')}</span>}
        {!isNow && description !== undefined && description.trim() !== '' && (
          <span className="block text-xs text-ink-3">
            <UntrustedText text={description.trim()} max={200} />
          </span>
        )}
      </span>
      {snaptime !== undefined && !isNow && (
        <time className="text-ink-3 max-sm:col-start-2">
          {formatDateTime(snaptime, locale, now)} · {t('guest:snapAge', { age: formatAge(now - snaptime, locale) })}
        </time>
      )}
      {!isNow && (
        <WithRunStrings>
          <Acts guest={guest} name={name} hasMemory={vmstate === 1} expires={keptDescription(snapshot) !== null} />
        </WithRunStrings>
      )}
    </li>
  )
}

/** The buttons of a snapshot. Roll back and Delete open their plan. */
function Acts({
  guest,
  name,
  hasMemory,
  expires,
}: {
  guest: GuestRow
  name: string
  hasMemory: boolean
  expires: boolean
}) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const input = { vmid: guest.vmid, name }
  // A snapshot with memory resumes by itself; without, the guest would be off.
  const start = hasMemory ? {} : { start: guest.state === 'running' }
  const acts: { request: RunRequest; word: string }[] = [
    { request: { runbook: 'guest-rollback', input: { ...input, ...start } }, word: t('actions:rollback') },
    { request: { runbook: 'guest-snapshot-delete', input }, word: t('actions:snapshot-delete') },
  ]
  return (
    <span className="flex flex-wrap gap-x-3 max-sm:col-start-2 sm:ps-3">
      {expires && offered.has('guest-snapshot-keep') && (
        <button
          type="button"
          className="link-action tap cursor-pointer"
          aria-label={`${t('actions:keep')}: ${name}`}
          onClick={() => void startOrConfirm(cluster, { runbook: 'guest-snapshot-keep', input }, t('actions:keep'))}
        >
          {t('actions:keep')}
        </button>
      )}
      {acts
        .filter(({ request }) => offered.has(request.runbook))
        .map(({ request, word }) => (
          <Link
            key={request.runbook}
            {...paths.planRun(cluster, toPlanSearch(request))}
            className="link-action tap"
            aria-label={`${word}: ${name}`}
          >
            {word}
          </Link>
        ))}
    </span>
  )
}
