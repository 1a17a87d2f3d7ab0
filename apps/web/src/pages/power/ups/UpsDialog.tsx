import type { UpsPlan, UpsSettings, UpsStatus } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, toApiError, useSubmit } from '../../../api/index.ts'
import { useClusterId, DialogForm } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { TokenDetails, translateRunMessage } from '../../../runs/index.ts'
import { Button, CheckField, Disclosure, Loading, ResultColumn, TextField, type ResultLine } from '../../../ui/index.ts'
import { NutServerField, useUpsProbe, type UpsDevice } from './NutServerField.tsx'
import { formatMinutes } from './ups-text.ts'
import { reloadUps } from './use-ups.ts'

const defaultWaitMin = 5
const maxWaitMin = 120

type Props = { initial: UpsDevice; status: UpsStatus | null; settings: UpsSettings; onClose: () => void }

/** Adds or edits the UPS. The automatic shutdown is only turned on together with its plan. */
export function UpsDialog({ initial, status, settings, onClose }: Props) {
  const t = useT()
  const params = { cluster: useClusterId() }
  const [device, setDevice] = useState(initial)
  const [isAutomatic, setAutomatic] = useState(status === null || status.automatic !== null)
  const [minutes, setMinutes] = useState(String(status?.automatic ? status.automatic.waitSec / 60 : defaultWaitMin))
  const result = useUpsProbe(device)
  const needsToken = isAutomatic && !status?.automatic?.canRun
  const plan = useQuery({ ...apiQuery('planUpsShutdown', { params }), enabled: isAutomatic, staleTime: 0, gcTime: 0 })
  const waitSec = Math.round(Number(minutes.replace(',', '.')) * 60)
  const isWaitValid = waitSec >= 30 && waitSec <= maxWaitMin * 60
  const finish = async () => {
    await reloadUps()
    onClose()
  }
  const save = useSubmit(async () => {
    const automatic = isAutomatic ? { waitSec, ...(needsToken && plan.data && { hash: plan.data.hash }) } : null
    await api.saveUps({ params, body: { ...device, automatic } })
    await finish()
  })
  const remove = useSubmit(async () => {
    await api.removeUps({ params })
    await finish()
  })
  const isBlocked =
    !plan.data || plan.data.missing.length > 0 || plan.data.checks.some(({ level }) => level === 'block')
  const off =
    isAutomatic && !isWaitValid
      ? t('ups:waitRange', { max: maxWaitMin })
      : needsToken && isBlocked
        ? t('ups:needsPlan')
        : null
  return (
    <DialogForm
      title={t(settings.address === null ? 'ups:use' : 'ups:edit')}
      onClose={onClose}
      submit={{
        ...save,
        error: save.error ?? remove.error ?? (isAutomatic && plan.error ? toApiError(plan.error) : null),
      }}
      action={t(needsToken ? 'ups:confirm' : 'ups:save')}
      wrap
      off={off}
      aside={
        settings.address !== null && (
          <span className="ms-auto">
            <Button busy={remove.busy} onClick={() => remove.run()}>
              {t('ups:remove')}
            </Button>
          </span>
        )
      }
    >
      <div className="grid grid-cols-1 gap-3 text-sm">
        <NutServerField device={device} result={result} onChange={setDevice} />
        <CheckField
          label={t('ups:automatic')}
          checked={isAutomatic}
          onChange={({ target }) => setAutomatic(target.checked)}
        />
        {isAutomatic && (
          <>
            <TextField
              label={t('ups:wait')}
              hint={t('ups:waitHint')}
              unit={t('ups:minutesUnit')}
              inputMode="decimal"
              value={minutes}
              onChange={({ target }) => setMinutes(target.value)}
            />
            {plan.isPending && <Loading rows={3} what={t('run:planReading')} />}
            {plan.data && (
              <PlanDetails
                plan={plan.data}
                untilLowSec={result.probe?.reading?.untilLowSec ?? null}
                createsToken={needsToken}
              />
            )}
          </>
        )}
      </div>
    </DialogForm>
  )
}

function PlanDetails({
  plan,
  untilLowSec,
  createsToken,
}: {
  plan: UpsPlan
  untilLowSec: number | null
  createsToken: boolean
}) {
  const t = useT()
  const { shutdown, checks, missing, token } = plan
  const totalOf = (key: 'expectedSec' | 'worstSec') => shutdown?.stops.reduce((sum, stop) => sum + stop[key], 0) ?? 0
  const times = { time: formatMinutes(t, totalOf('expectedSec')), worst: formatMinutes(t, totalOf('worstSec')) }
  const isShort = untilLowSec !== null && untilLowSec < totalOf('worstSec')
  const lines: ResultLine[] = [
    ...missing.map((permission): ResultLine => ({ mark: 'critical', text: t('power:missing', permission) })),
    ...(shutdown ? [{ text: t('ups:planTime', times), small: t('ups:planCovers') }] : []),
    ...(isShort ? [{ mark: 'warn', text: t('ups:planShort', { time: formatMinutes(t, untilLowSec) }) } as const] : []),
    ...checks
      .filter(({ id, level, informs }) => !id.startsWith('problem-') && (level !== 'ok' || informs))
      .map(({ level, says }): ResultLine => ({
        text: translateRunMessage(t, says),
        ...(level !== 'ok' && { mark: level === 'block' ? 'critical' : 'warn' }),
      })),
    { text: t('ups:planLastResort') },
  ]
  return (
    <>
      <ResultColumn label={t('ups:plan')} lines={lines} />
      {createsToken && (
        <Disclosure summary={t('ups:planToken')}>
          <TokenDetails plan={token} />
        </Disclosure>
      )}
    </>
  )
}
