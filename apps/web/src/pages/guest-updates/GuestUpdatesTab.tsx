import type { GuestRow, GuestUpdateDetails } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { usePerformAction } from '../../actions/index.ts'
import { pveQuery, useNow } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatAge, formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import {
  Button,
  ButtonLink,
  Disclosure,
  EmptyState,
  Loading,
  Notice,
  sanitizeInlineName,
  Section,
  WithRunStrings,
} from '../../ui/index.ts'
import { isUpdating } from './groups.ts'
import { PackageObstacle } from './ObstacleText.tsx'
import { ResultLabel } from './ResultLabel.tsx'
import { SettingFields } from './SettingFields.tsx'
import { TurnOnDialog } from './TurnOnDialog.tsx'
import { PackageTable, UpdateDetails } from './UpdateDetails.tsx'
import { useGuestUpdateDetails } from './use-guest-updates.ts'

type Props = { guest: GuestRow; details: GuestUpdateDetails }

/** The tab Updates of a guest. */
export function GuestUpdatesTab({ guest }: { guest: GuestRow }) {
  const query = useGuestUpdateDetails(guest.id)
  const details = query.data
  if (!details) return <QueryBoundary query={query} rows={4} />
  return (
    <WithRunStrings fallback={<Loading rows={4} />}>
      {details.settings ? <Waiting guest={guest} details={details} /> : <TurnedOff guest={guest} details={details} />}
      <History history={details.history} />
      <Settings guest={guest} details={details} />
    </WithRunStrings>
  )
}

function TurnedOff({ guest, details }: Props) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const { obstacle, mayConfigure } = details
  const forbidden = t(guest.kind === 'lxc' ? 'guestUpdates:rootOnly' : 'guestUpdates:needsExec')
  const action = !obstacle && (
    <Button variant="primary" off={mayConfigure ? null : forbidden} onClick={() => setOpen(true)}>
      {t('guestUpdates:turnOn')}
    </Button>
  )
  return (
    <div className="py-5">
      <EmptyState title={t(obstacle ? 'guestUpdates:notUpdated' : 'guestUpdates:isOff')} action={action}>
        {obstacle ? <PackageObstacle guest={guest} row={details} /> : t('guestUpdates:isOffWhy')}
      </EmptyState>
      {isOpen && <TurnOnDialog lines={[{ ...details, guest }]} onClose={() => setOpen(false)} />}
    </div>
  )
}

function Waiting({ guest, details }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { perform, busy } = usePerformAction()
  const { vmid, count, obstacle, packages, removals, held, newRelease, mayConfigure } = details
  const isKnown = count !== null && obstacle === null
  const check = {
    label: t('guestUpdates:check'),
    target: { start: { runbook: 'guest-update-check' as const, input: { vmids: [vmid] } } },
  }
  const list = (names: readonly string[]) => names.map((name) => sanitizeInlineName(name, 80)).join(t('comma'))
  const actions = mayConfigure && guest.state === 'running' && !isUpdating(details) && (
    <span className="inline-flex flex-wrap gap-2">
      <Button size="small" busy={busy !== null} onClick={() => perform(check)}>
        {check.label}
      </Button>
      {isKnown && packages.length > 0 && (
        <ButtonLink
          size="small"
          variant="primary"
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'guest-update', input: { vmid } }))}
        >
          {t('actions:guest-update')}
        </ButtonLink>
      )}
    </span>
  )
  const about =
    count &&
    t('guestUpdates:checkedAgo', {
      system: sanitizeInlineName(count.system, 40),
      age: formatAge(now - count.at, locale),
    })
  return (
    <Section label={t('guestUpdates:waiting')} small={about} action={actions}>
      <div className="grid grid-cols-1 gap-3 text-sm">
        {(!isKnown || guest.state !== 'running') && <PackageObstacle guest={guest} row={details} />}
        {removals.length > 0 && <Notice tone="warn">{t('guestUpdates:removals', { names: list(removals) })}</Notice>}
        {newRelease !== null && (
          <Notice tone="warn">{t('guestUpdates:newRelease', { release: list([newRelease]) })}</Notice>
        )}
        {count?.needsReboot && <Notice>{t('guestUpdates:needsReboot')}</Notice>}
        {details.hidesPackages && count && count.packages > 0 && (
          <p className="text-ink-2">
            {t('updates:count', { count: count.packages })} · {t('guestUpdates:packagesHidden')}
          </p>
        )}
        {isKnown && count.packages === 0 && <p className="text-ink-2">{t('updates:none')}</p>}
        {packages.length > 0 && <PackageTable packages={packages} />}
        {packages.length > 0 && count?.security === null && (
          <p className="text-ink-2">{t('guestUpdates:securityUnknown')}</p>
        )}
        {held.length > 0 && <p className="text-ink-2">{t('guestUpdates:held', { names: list(held) })}</p>}
      </div>
    </Section>
  )
}

function History({ history }: Pick<GuestUpdateDetails, 'history'>) {
  const { t, locale } = useLocale()
  if (history.length === 0) return null
  return (
    <Section label={t('guestUpdates:history')}>
      <ul className="grid grid-cols-1 text-sm">
        {history.map((update, index) => (
          <li key={update.run} className="grid grid-cols-1 gap-1 border-t border-line py-2 first:border-t-0">
            <div className="flex gap-x-4 max-sm:flex-col">
              <time className="shrink-0 text-ink-3 tabular-nums">{formatDateTime(update.at, locale)}</time>
              <ResultLabel result={update} isPast={index > 0} />
            </div>
            {update.packages.length > 0 && (
              <Disclosure summary={t('guestUpdates:logAndPackages')} open={update.outcome === null}>
                <UpdateDetails update={update} />
              </Disclosure>
            )}
          </li>
        ))}
      </ul>
    </Section>
  )
}

function Settings({ guest, details: { settings, mayConfigure } }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { node, kind, id: vmid } = guest
  const feature = useQuery({
    ...pveQuery(cluster, 'guestFeature', { node, kind, vmid }, { feature: 'snapshot' }),
    enabled: settings !== null,
    retry: false,
  })
  if (!settings) return null
  const canSnapshot = feature.data?.data.hasFeature !== 0
  const schedule = mayConfigure && (
    <ButtonLink size="small" {...paths.scheduleForm(cluster, { action: 'guest-updates', vmids: vmid })}>
      {t('guestUpdates:schedule')}
    </ButtonLink>
  )
  return (
    <Section label={t('guestUpdates:settings')} action={schedule}>
      {feature.isLoading ? <Loading rows={3} /> : <SettingFields {...{ guest, settings, mayConfigure, canSnapshot }} />}
    </Section>
  )
}
