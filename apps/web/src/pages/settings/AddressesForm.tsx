import type { Connection, ConnectionEndpoint, TrustProof } from '@steward/contracts'
import { type FormEvent, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import {
  Button,
  Disclosure,
  Entries,
  Entry,
  Fingerprint,
  IconButton,
  UntrustedText,
  StatusLabel,
  TextField,
} from '../../ui/index.ts'
import { AddressProofForm, needsAddressProof } from './AddressProofForm.tsx'

type Row = { key: number; node: string | null; host: string; port: string; known: ConnectionEndpoint | null }
type Props = { connection: Connection; onChange: (connection: Connection) => void }

const toRow = (known: ConnectionEndpoint, key: number): Row => ({
  key,
  node: known.node,
  host: known.host,
  port: String(known.port),
  known,
})

export function AddressesForm({ connection, onChange }: Props) {
  const t = useT()
  const [rows, setRows] = useState<Row[] | null>(null)
  const shown = rows ?? connection.endpoints.map(toRow)
  const submit = useSubmit(async (proof?: TrustProof) => {
    const endpoints = shown
      .filter(({ host }) => host.trim() !== '')
      .map(({ node, host, port }) => ({ node, host: host.trim(), port: Number(port) || 8006 }))
    onChange(
      await api.updateConnection({
        params: { cluster: connection.id },
        body: { endpoints, ...(proof ? { proof } : {}) },
      }),
    )
    setRows(null)
  })
  const change = (key: number, patch: Partial<Row>) =>
    setRows(shown.map((row) => (row.key === key ? { ...row, ...patch } : row)))
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (!submit.busy && rows) submit.run()
  }
  const nextKey = Math.max(0, ...shown.map(({ key }) => key)) + 1
  return (
    <form className="grid content-start gap-4" onSubmit={onSubmit}>
      <Entries>
        {shown.map((row) => (
          <Entry key={row.key}>
            <div className="grid content-start gap-2">
              <div className="grid max-w-136 grid-cols-[minmax(0,1fr)_6rem_auto] items-end gap-3">
                <TextField
                  ascii
                  label={row.node === null ? t('settings:host') : <UntrustedText text={row.node} max={63} />}
                  mono
                  value={row.host}
                  onChange={(event) => change(row.key, { host: event.target.value })}
                />
                <TextField
                  label={t('settings:port')}
                  mono
                  inputMode="numeric"
                  value={row.port}
                  onChange={(event) => change(row.key, { port: event.target.value.replace(/\D/g, '').slice(0, 5) })}
                />
                <IconButton
                  icon="x"
                  label={t('settings:removeAddress', { host: row.host })}
                  onClick={() => setRows(shown.filter(({ key }) => key !== row.key))}
                />
              </div>
              {row.known && <EndpointState endpoint={row.known} />}
            </div>
          </Entry>
        ))}
      </Entries>
      {needsAddressProof(submit.error) ? (
        <AddressProofForm error={submit.error} busy={submit.busy} onProof={submit.run} />
      ) : (
        <FormError error={submit.error} />
      )}
      <div className="flex flex-wrap items-center gap-2">
        <Button
          icon="plus"
          onClick={() => setRows([...shown, { key: nextKey, node: null, host: '', port: '8006', known: null }])}
        >
          {t('settings:addAddress')}
        </Button>
        {rows && (
          <>
            <Button type="submit" variant="primary" busy={submit.busy}>
              {t('save')}
            </Button>
            <Button variant="quiet" onClick={() => setRows(null)}>
              {t('cancel')}
            </Button>
          </>
        )}
      </div>
    </form>
  )
}

function EndpointState({ endpoint }: { endpoint: ConnectionEndpoint }) {
  const t = useT()
  const { reachable, roundTripMs, lastError, fingerprint, fingerprintFrom } = endpoint
  return (
    <div className="text-sm text-ink-2">
      {reachable === null ? (
        <StatusLabel mark="unknown">{t('settings:notTried')}</StatusLabel>
      ) : reachable ? (
        <StatusLabel mark="ok">
          {t('settings:reachable', { ms: roundTripMs === null ? '?' : Math.round(roundTripMs) })}
        </StatusLabel>
      ) : (
        <StatusLabel mark="critical" tone="critical">
          {t('settings:notReachable')}
        </StatusLabel>
      )}
      {lastError !== null && (
        <p>
          <UntrustedText text={lastError} max={160} mono />
        </p>
      )}
      {fingerprint === null ? (
        <p className="text-ink-3">
          {t('settings:fingerprint')}: {t('settings:noFingerprint')}
        </p>
      ) : (
        <Disclosure summary={`${t('settings:fingerprint')}, ${t(`settings:from-${fingerprintFrom}`)}`}>
          <Fingerprint value={fingerprint} />
        </Disclosure>
      )}
    </div>
  )
}
