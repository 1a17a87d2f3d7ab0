import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { usePerformAction } from '../../actions/index.ts'
import { api, invalidate, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId, useGuestApplications } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Section } from '../../ui/index.ts'
import { useDailyCheck, useGuestUpdateDetails } from '../guest-updates/index.ts'
import { GuestObstacle } from './GuestObstacle.tsx'
import { TurnOnApplications } from './TurnOnApplications.tsx'

/** On a guest's Updates tab: whether Steward looks after its applications, apart from its packages. */
export function ApplicationsSwitch({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { status, rows } = useGuestApplications(guest)
  // The packages are above, and would push this section down.
  const packages = useGuestUpdateDetails(guest.id)
  if (!status || packages.isPending) return null
  const { isEnabled, mayConfigure, obstacle, listedAt } = status
  const forbidden = t(guest.kind === 'lxc' ? 'applications:rootOnly' : 'guestUpdates:needsExec')
  const waiting = rows.filter(({ update }) => update === 'available').length
  return (
    <Section label={t('applications:title')}>
      <div className="grid justify-items-start gap-2 text-sm">
        {!isEnabled && <p className="text-ink-2">{t('applications:about')}</p>}
        {(obstacle || (isEnabled && listedAt === null)) && (
          <p>
            <GuestObstacle guest={guest} status={status} />
          </p>
        )}
        {isEnabled && listedAt !== null && (
          <Link {...paths.guest(cluster, guest.id)} className="tap link-action">
            {waiting > 0 ? t('applications:have', { count: waiting }) : t('applications:count', { count: rows.length })}
          </Link>
        )}
        {!isEnabled && <TurnOnApplications guests={[guest]} off={mayConfigure ? null : forbidden} />}
        {isEnabled && mayConfigure && <WhileOn guest={guest} hasPackageUpdates={packages.data?.settings !== null} />}
      </div>
    </Section>
  )
}

function WhileOn({ guest, hasPackageUpdates }: { guest: GuestRow; hasPackageUpdates: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const daily = useDailyCheck()
  const { perform, busy } = usePerformAction()
  const turnOff = useSubmit(async () => {
    if (!hasPackageUpdates) await daily.remove(guest.vmid)
    await api.enableApplications({ params: { cluster, vmid: guest.id }, body: { isEnabled: false } })
    await invalidate('listApplications')
  })
  const label = t('guestUpdates:check')
  const start = { runbook: 'guest-update-check' as const, input: { vmids: [guest.vmid] } }
  return (
    <>
      <div className="flex flex-wrap gap-2">
        {!hasPackageUpdates && guest.state === 'running' && (
          <Button size="small" busy={busy !== null} onClick={() => perform({ label, target: { start } })}>
            {label}
          </Button>
        )}
        <Button size="small" busy={turnOff.busy || daily.isLoading} onClick={() => turnOff.run()}>
          {t('applications:turnOff')}
        </Button>
      </div>
      <FormError error={turnOff.error} />
    </>
  )
}
