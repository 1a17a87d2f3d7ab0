import type { ProbeReply } from '@steward/contracts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, CheckField, CodeLine, Fingerprint, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'

type Props = {
  label: ReactNode
  hint?: string
  error: string | undefined
  /** The node's address. The port may be empty. */
  at: { address: string; port: string }
  value: string
  onChange: (value: string) => void
}

const textOf = ({ address: host, port }: Props['at']): string => {
  return host === '' ? '' : `${host.includes(':') ? `[${host}]` : host}:${port === '' ? '8006' : port}`
}

/** Reads the node's certificate. Its fingerprint is filled in once the user has confirmed it. */
export function CertificateField({ label, hint, error, at, value, onChange }: Props) {
  const t = useT()
  const address = textOf(at)
  const [seen, setSeen] = useState<{ address: string; probe: ProbeReply } | null>(null)
  const probeAction = useSubmit(async () => {
    const probe = await api.probeAddress({ body: { address, joins: true } })
    setSeen({ address, probe })
    onChange(probe.known === null ? '' : probe.certificate.fingerprint)
  })
  const before = useRef({ address, value })
  useEffect(() => {
    const isOther = (seen ?? before.current).address !== address
    // The fingerprint is that of the previous address, unless it was filled in together with the new one.
    const isOutdated =
      isOther && value !== '' && (value === before.current.value || value === seen?.probe.certificate.fingerprint)
    before.current = { address, value }
    if (isOther) setSeen(null)
    if (isOutdated) onChange('')
  }, [address, value, seen, onChange])
  return (
    <fieldset className="m-0 grid min-w-0 content-start justify-items-start gap-3 border-0 p-0">
      <legend className="pb-2 text-sm font-medium">{label}</legend>
      {seen ? (
        <Seen probe={seen.probe} value={value} onChange={onChange} />
      ) : value === '' ? null : (
        <Fingerprint value={value} />
      )}
      {!seen && (
        <Button
          busy={probeAction.busy}
          off={address === '' ? t('run:certNoAddress') : null}
          onClick={() => probeAction.run()}
        >
          {t('run:certShow')}
        </Button>
      )}
      <FormError error={probeAction.error} />
      {hint !== undefined && <p className="text-xs text-ink-3">{hint}</p>}
      {error !== undefined && (
        <StatusLabel mark="critical" tone="critical">
          {error}
        </StatusLabel>
      )}
    </fieldset>
  )
}

function Seen({ probe, value, onChange }: { probe: ProbeReply } & Pick<Props, 'value' | 'onChange'>) {
  const t = useT()
  const { fingerprint } = probe.certificate
  return (
    <>
      <Fingerprint value={fingerprint} />
      {probe.known === null ? (
        <>
          <div className="w-full">
            <p className="text-sm text-ink-2">{t('run:certCompare')}</p>
            <CodeLine command={probe.compareCommand} />
          </div>
          <CheckField
            label={t('run:certSame')}
            checked={value === fingerprint}
            onChange={({ target }) => onChange(target.checked ? fingerprint : '')}
          />
        </>
      ) : (
        <StatusLabel mark="ok" wrap>
          {t('run:certKnown', { name: sanitizeInlineName(probe.known) })}
        </StatusLabel>
      )}
    </>
  )
}
