import type { Connection, TrustProof } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { api, useIsTerminalCodeSession, useSubmit } from '../../api/index.ts'
import { FormError, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Fingerprint, KeyValues, Notice, Section } from '../../ui/index.ts'
import { CertificateConfirm, CompareAndTrust } from '../setup/index.ts'
import { AddressProofForm, needsAddressProof } from './AddressProofForm.tsx'
import { changedEndpoint } from './changed-endpoint.ts'

type Changed = NonNullable<ReturnType<typeof changedEndpoint>>
type Props = { connection: Connection; onChange: (connection: Connection) => void }
type TrustProps = { changed: Changed; busy: boolean; error: ReactNode; onTrust: (fingerprint: string) => void }

/** Confirms a changed certificate after the user has compared its fingerprint, as during setup. */
export function ConfirmChangedCertificate({ connection, onChange }: Props) {
  const t = useT()
  const isTerminal = useIsTerminalCodeSession()
  const changed = changedEndpoint(connection)
  const [chosen, setChosen] = useState('')
  const pin = useSubmit(async (fingerprint: string, proof?: TrustProof) => {
    if (!changed) return
    setChosen(fingerprint)
    const body = { host: changed.host, port: changed.port, fingerprint, ...(proof ? { proof } : {}) }
    onChange(await api.repinEndpoint({ params: { cluster: connection.id }, body }))
  })
  if (!changed) return null
  const error = needsAddressProof(pin.error) ? (
    <AddressProofForm error={pin.error} busy={pin.busy} onProof={(proof) => pin.run(chosen, proof)} />
  ) : (
    <FormError error={pin.error} />
  )
  const trustProps = { changed, busy: pin.busy, error, onTrust: pin.run }
  return (
    <Section label={t('settings:repinTitle', { endpoint: changed.address })} heavy>
      <div className="grid content-start gap-4">
        <Notice tone="critical">{t('settings:repinLead')}</Notice>
        {isTerminal ? <SeenPrint {...trustProps} /> : <ProbedCertificate {...trustProps} />}
      </div>
    </Section>
  )
}

/** Reads the certificate again, with all its details. */
function ProbedCertificate({ changed, busy, error, onTrust }: TrustProps) {
  const probe = useQuery({
    queryKey: ['probe', changed.address],
    queryFn: () => api.probeAddress({ body: { address: changed.address } }),
    staleTime: Infinity,
  })
  if (probe.error || !probe.data) return <QueryBoundary query={probe} />
  const { certificate } = probe.data
  return (
    <CertificateConfirm
      // Trusted by the system or not: a change is always compared by a user.
      probe={{ ...probe.data, certificate: { ...certificate, trusted: false } }}
      busy={busy}
      error={error}
      onTrust={() => onTrust(certificate.fingerprint)}
    />
  )
}

/** A terminal session may not probe addresses, so this shows the fingerprint that stopped the polling. */
function SeenPrint({ changed, busy, error, onTrust }: TrustProps) {
  const t = useT()
  return (
    <>
      <p className="text-ink-2">{t('setup:certLead')}</p>
      <KeyValues rows={[{ label: t('setup:certPrint'), value: <Fingerprint value={changed.seen} /> }]} />
      <CompareAndTrust
        command="pvenode cert info"
        mustCompare
        busy={busy}
        error={error}
        onTrust={() => onTrust(changed.seen)}
      />
    </>
  )
}
