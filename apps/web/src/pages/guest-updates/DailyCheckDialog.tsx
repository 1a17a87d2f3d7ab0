import type { GuestRow } from '@steward/contracts'
import { skipToken, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { api, invalidate, toApiError, useSubmit } from '../../api/index.ts'
import { useClusterId, DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Checks, newIdempotencyKey, startOrConfirm, TokenDetails } from '../../runs/index.ts'
import { CheckField, Disclosure, Notice, sanitizeInlineName } from '../../ui/index.ts'
import { type Checked, dailyCheckRequest, sshAccessLinks } from './daily-check.ts'
import { useDailyCheck } from './use-daily-check.ts'

/** A schedule lists at most this many guests. */
const maxGuests = 1000

type Props = {
  of: Checked
  guests: readonly GuestRow[]
  /** Turns it on for the chosen guests. */
  onSave: (chosen: readonly GuestRow[]) => Promise<void>
  onClose: () => void
  renderOptions?: (chosen: readonly GuestRow[]) => ReactNode
}

/** Turns updates or applications on for guests, adds them to the daily check, and checks them for the first time. */
export function DailyCheckDialog({ of, guests, onSave, onClose, renderOptions }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const daily = useDailyCheck()
  const [key] = useState(newIdempotencyKey)
  // Every guest has packages, but few run Docker.
  const [skipped, setSkipped] = useState<readonly number[]>(
    of === 'applications' && guests.length > 1 ? guests.map(({ vmid }) => vmid) : [],
  )
  const chosen = guests.filter(({ vmid }) => !skipped.includes(vmid))
  const vmids = chosen.map(({ vmid }) => vmid)
  const isTooMany = new Set([...vmids, ...daily.vmids]).size > maxGuests
  const isReady = chosen.length > 0 && !isTooMany && !daily.isLoading
  const body = { ...dailyCheckRequest(daily.schedule, [...daily.vmids, ...vmids]), key }
  const planned = useQuery({
    queryKey: ['planSchedule', cluster, body],
    queryFn: isReady ? ({ signal }) => api.planSchedule({ params: { cluster }, body }, signal) : skipToken,
    gcTime: 0,
  })
  const plan = planned.data
  const submit = useSubmit(async () => {
    if (plan && !plan.blocked)
      await api
        .saveSchedule({ params: { cluster }, body: { ...body, hash: plan.hash } })
        .catch(async (error: unknown) => {
          // Otherwise an outdated plan would be refused at every press.
          await invalidate('listSchedules', 'planSchedule')
          throw error
        })
    await onSave(chosen)
    onClose()
    await invalidate('listSchedules')
    await startOrConfirm(cluster, { runbook: 'guest-update-check', input: { vmids } }, t('guestUpdates:check'))
  })
  const off = chosen.length === 0 ? t('guestUpdates:chooseOne') : isTooMany ? t('guestUpdates:tooMany') : null
  const busy = submit.busy || daily.isLoading || planned.isLoading
  const error = submit.error ?? (planned.error && toApiError(planned.error))
  return (
    <DialogForm
      onClose={onClose}
      title={t(`${of}:turnOn`)}
      lead={t(`${of}:turnOnLead`)}
      submit={{ ...submit, busy, error }}
      action={t('guestUpdates:turnOnAndCheck')}
      off={off}
    >
      {guests.length > 1 && (
        <fieldset className="grid max-h-56 grid-cols-2 gap-x-4 overflow-y-auto wrap-anywhere">
          <legend className="text-sm font-medium">{t('guestUpdates:guests')}</legend>
          {guests.map(({ vmid, id, name }) => (
            <CheckField
              key={vmid}
              label={`${sanitizeInlineName(name ?? id, 40)} ${vmid}`}
              checked={vmids.includes(vmid)}
              onChange={({ target }) =>
                setSkipped(target.checked ? skipped.filter((other) => other !== vmid) : [...skipped, vmid])
              }
            />
          ))}
        </fieldset>
      )}
      {renderOptions?.(chosen)}
      {chosen.some(({ kind }) => kind === 'qemu') && <Notice tone="warn">{t(`${of}:rootInVms`)}</Notice>}
      {chosen.some(({ kind }) => kind === 'lxc') && (
        <Notice>
          {t(`${of}:containersNeedSsh`)}{' '}
          <Link {...sshAccessLinks[of](cluster)} className="link">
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
    </DialogForm>
  )
}
