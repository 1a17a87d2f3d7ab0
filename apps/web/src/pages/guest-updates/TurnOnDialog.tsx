import { skipToken, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, toApiError, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Checks, newIdempotencyKey, startOrConfirm, TokenDetails } from '../../runs/index.ts'
import { Button, CheckField, Dialog, Disclosure, Notice, sanitizeInlineName } from '../../ui/index.ts'
import { dailyCheckRequest } from './daily-check.ts'
import type { GuestLine } from './groups.ts'
import { RollbackLabel } from './SettingFields.tsx'
import { useDailyCheck } from './use-daily-check.ts'

/** A schedule lists at most this many guests. */
const maxGuests = 1000

const nameOf = ({ guest }: GuestLine) => sanitizeInlineName(guest.name ?? guest.id, 40)

/** Turns updates on for guests, adds them to the daily check, and checks them for the first time. */
export function TurnOnDialog({ lines, onClose }: { lines: readonly GuestLine[]; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const daily = useDailyCheck()
  const [key] = useState(newIdempotencyKey)
  const [skipped, setSkipped] = useState<readonly number[]>([])
  const [options, setOptions] = useState({ rollBack: true, reboot: true })
  const chosen = lines.filter(({ vmid }) => !skipped.includes(vmid))
  const vmids = chosen.map(({ vmid }) => vmid)
  const isTooMany = vmids.length + daily.vmids.length > maxGuests
  const isReady = chosen.length > 0 && !isTooMany && !daily.isLoading
  const body = { ...dailyCheckRequest(daily.schedule, [...daily.vmids, ...vmids]), key }
  const planned = useQuery({
    queryKey: ['planSchedule', cluster, body],
    queryFn: isReady ? ({ signal }) => api.planSchedule({ params: { cluster }, body }, signal) : skipToken,
    gcTime: 0,
  })
  const plan = planned.data
  const submit = useSubmit(async () => {
    if (plan && !plan.blocked) await api.saveSchedule({ params: { cluster }, body: { ...body, hash: plan.hash } })
    const guests = chosen.map(({ vmid, looksCritical }) => ({
      vmid,
      settings: { ...options, isCritical: looksCritical, backupStorage: null },
    }))
    await api.saveGuestUpdateSettings({ params: { cluster }, body: { guests } })
    // Otherwise the page behind the dialog would still say that updates are off.
    await invalidate('readGuestUpdates', 'listGuestUpdates')
    onClose()
    await invalidate('listSchedules')
    await startOrConfirm(cluster, { runbook: 'guest-update-check', input: { vmids } }, t('guestUpdates:check'))
  })
  const critical = chosen.filter(({ looksCritical }) => looksCritical)
  const off = chosen.length === 0 ? t('guestUpdates:chooseOne') : isTooMany ? t('guestUpdates:tooMany') : null
  return (
    <Dialog open onClose={onClose} title={t('guestUpdates:turnOn')} lead={t('guestUpdates:turnOnLead')}>
      {lines.length > 1 && (
        <fieldset className="grid max-h-56 grid-cols-2 gap-x-4 overflow-y-auto wrap-anywhere">
          <legend className="text-sm font-medium">{t('guestUpdates:guests')}</legend>
          {lines.map((line) => (
            <CheckField
              key={line.vmid}
              label={`${nameOf(line)} ${line.vmid}`}
              checked={vmids.includes(line.vmid)}
              onChange={({ target }) =>
                setSkipped(target.checked ? skipped.filter((vmid) => vmid !== line.vmid) : [...skipped, line.vmid])
              }
            />
          ))}
        </fieldset>
      )}
      <div>
        <CheckField
          label={<RollbackLabel />}
          checked={options.rollBack}
          onChange={({ target }) => setOptions({ ...options, rollBack: target.checked })}
        />
        <CheckField
          label={t('guestUpdates:reboot')}
          checked={options.reboot}
          onChange={({ target }) => setOptions({ ...options, reboot: target.checked })}
        />
      </div>
      {critical.length > 0 && (
        <p className="text-sm text-ink-2">
          {t('guestUpdates:looksCritical', { names: critical.map(nameOf).join(t('comma')) })}
        </p>
      )}
      {chosen.some(({ guest }) => guest.kind === 'qemu') && <Notice tone="warn">{t('guestUpdates:rootInVms')}</Notice>}
      {chosen.some(({ guest }) => guest.kind === 'lxc') && (
        <Notice>
          {t('guestUpdates:containersNeedSsh')}{' '}
          <Link {...paths.containerUpdateAccess(cluster)} className="link">
            {t('guestUpdates:sshLink')}
          </Link>
        </Notice>
      )}
      {plan?.blocked && (
        <div className="grid gap-1 text-sm">
          <p>{t('guestUpdates:noDailyCheck')}</p>
          <Checks checks={plan.checks.filter(({ level }) => level === 'block')} small />
        </div>
      )}
      {plan?.token && (
        <Disclosure summary={t('guestUpdates:dailyToken')} open={plan.token.adminCommands.length > 0}>
          <TokenDetails plan={plan.token} />
        </Disclosure>
      )}
      <FormError error={submit.error ?? (planned.error && toApiError(planned.error))} />
      <div className="flex flex-wrap gap-2">
        <Button
          variant="primary"
          off={off}
          busy={submit.busy || daily.isLoading || planned.isLoading}
          onClick={() => submit.run()}
        >
          {t('guestUpdates:turnOnAndCheck')}
        </Button>
        <Button onClick={onClose}>{t('cancel')}</Button>
      </div>
    </Dialog>
  )
}
