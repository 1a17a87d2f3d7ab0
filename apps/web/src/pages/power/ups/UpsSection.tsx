import type { UpsSettings, UpsStatus } from '@steward/contracts'
import { useState } from 'react'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { Button, ResultColumn, sanitizeInlineName, type ResultLine } from '../../../ui/index.ts'
import { NutServerField, useUpsProbe, type UpsDevice } from './NutServerField.tsx'
import { describeReading } from './ups-text.ts'
import { UpsDialog } from './UpsDialog.tsx'

/** The first thing on the Power tab while there is no UPS. */
export function AddUps({ settings }: { settings: UpsSettings }) {
  const t = useT()
  const [device, setDevice] = useState<UpsDevice>({ address: '' })
  const [isOpen, setOpen] = useState(false)
  const result = useUpsProbe(device)
  return (
    <div className="flex flex-wrap items-center justify-between gap-3 border-b border-line pb-3">
      <NutServerField device={device} result={result} onChange={setDevice} />
      {result.probe?.reading && (
        <Button variant="primary" onClick={() => setOpen(true)}>
          {t('ups:use')}
        </Button>
      )}
      {isOpen && <UpsDialog initial={device} status={null} settings={settings} onClose={() => setOpen(false)} />}
    </div>
  )
}

/** The state of the UPS and its last rehearsal. */
export function UpsColumn({ status, settings }: { status: UpsStatus; settings: UpsSettings | null }) {
  const { t, locale } = useLocale()
  const [isOpen, setOpen] = useState(false)
  const { reading, failure, automatic, rehearsal } = status
  const address = settings?.address ?? null
  const action = settings?.mayChange && (
    <button type="button" className="tap link-action" onClick={() => setOpen(true)}>
      {t('ups:edit')}
    </button>
  )
  const device: ResultLine = {
    mark: !reading
      ? 'unknown'
      : reading.source === 'battery'
        ? 'critical'
        : reading.isWorn || reading.gap
          ? 'warn'
          : 'run',
    text: reading ? describeReading(t, reading) : failure ? t(`ups:failure-${failure.reason}`) : t('ups:probing'),
    small: address === null ? undefined : t('ups:readFrom', { address: sanitizeInlineName(address, 80) }),
    action,
  }
  const time = formatDateTime(rehearsal?.endedAt ?? 0, locale)
  const rehearsed: ResultLine =
    rehearsal?.state === 'passed'
      ? {
          mark: 'ok',
          text: t('ups:rehearsed', { time }),
          small: rehearsal.isNotified ? undefined : t('ups:noNotification'),
        }
      : rehearsal?.failure
        ? {
            mark: 'warn',
            text: t('ups:rehearsalFailed', { time }),
            small: t(`ups:rehearsal-${rehearsal.failure}`, { names: rehearsal.unreachable?.join(t('comma')) ?? '' }),
          }
        : { mark: 'unknown', text: t('ups:neverRehearsed') }
  return (
    <>
      <ResultColumn label={t('ups:title')} lines={automatic ? [device, rehearsed] : [device]} />
      {isOpen && settings && address !== null && (
        <UpsDialog
          initial={{ address, ...(settings.name !== null && { name: settings.name }) }}
          status={status}
          settings={settings}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  )
}
