import type { UpsProbe } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { apiQuery, toApiError, type ApiError } from '../../../api/index.ts'
import { FormError, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { SelectField, StatusLabel, TextField } from '../../../ui/index.ts'
import { describeReading } from './ups-text.ts'

export type UpsDevice = { address: string; name?: string }
export type ProbeResult = { probe: UpsProbe | null; error: ApiError | null; isBusy: boolean }

/** Half a typed address is the address of another host. */
const typingMs = 900

export function useUpsProbe(device: UpsDevice): ProbeResult {
  const cluster = useClusterId()
  const [asked, setAsked] = useState(device)
  useEffect(() => {
    const timer = setTimeout(() => setAsked(device), typingMs)
    return () => clearTimeout(timer)
  }, [device])
  const isEmpty = device.address.trim() === ''
  const query = useQuery({
    ...apiQuery('checkUps', { params: { cluster }, body: asked }),
    enabled: asked.address.trim() !== '',
    staleTime: 5000,
    retry: false,
  })
  if (isEmpty || asked !== device) return { probe: null, error: null, isBusy: !isEmpty }
  return { probe: query.data ?? null, error: query.error && toApiError(query.error), isBusy: query.isPending }
}

type Props = { device: UpsDevice; result: ProbeResult; onChange: (device: UpsDevice) => void }

/** The address of a NUT server, with what it reports. */
export function NutServerField({ device, result: { probe, error, isBusy }, onChange }: Props) {
  const t = useT()
  return (
    <div className="grid min-w-0 grid-cols-1 gap-2">
      <div className="flex flex-wrap gap-3 *:w-64 *:max-w-full">
        <TextField
          label={t('ups:server')}
          placeholder="192.168.1.5"
          value={device.address}
          mono
          ascii
          maxLength={300}
          onChange={({ target }) => onChange({ address: target.value })}
        />
        {probe && probe.names.length > 1 && (
          <SelectField
            label={t('ups:title')}
            value={probe.name ?? ''}
            onChange={({ target }) => onChange({ ...device, name: target.value })}
          >
            {probe.names.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </SelectField>
        )}
      </div>
      <p role="status" className="min-h-lh text-sm wrap-anywhere text-ink-2">
        {isBusy && t('ups:probing')}
        {probe?.reading && <StatusLabel mark="ok">{describeReading(t, probe.reading)}</StatusLabel>}
        {probe?.failure && <StatusLabel mark="warn">{t(`ups:failure-${probe.failure}`)}</StatusLabel>}
        {!isBusy && !probe && !error && t('ups:onlyReads')}
      </p>
      <FormError error={error} />
    </div>
  )
}
