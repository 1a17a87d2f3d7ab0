import type { ProbeReply } from '@steward/contracts'
import { type ReactNode, useState } from 'react'
import { serverNow } from '../../api/index.ts'
import { formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import {
  Button,
  CheckField,
  CodeLine,
  Fingerprint,
  KeyValues,
  StatusIcon,
  Notice,
  UntrustedText,
} from '../../ui/index.ts'

type Props = {
  probe: ProbeReply
  /** The expected fingerprint, if the user supplied one. */
  expected?: string | null
  /** The fingerprint is from the installer, not from PVE's join information. */
  isInstalled?: boolean
  busy: boolean
  error: ReactNode
  onTrust: () => void
  onOther?: () => void
}

/** The details to check before a node is trusted: the certificate's owner, its validity and its fingerprint. */
export function CertificateConfirm({
  probe,
  expected = null,
  isInstalled = false,
  busy,
  error,
  onTrust,
  onOther,
}: Props) {
  const { t, locale } = useLocale()
  const { certificate, compareCommand, host, port } = probe
  const day = (at: number) => formatDay(at, locale, 0)
  const range = t('setup:certRange', { from: day(certificate.validFrom), to: day(certificate.validTo) })
  const isExpected = expected === certificate.fingerprint.toUpperCase()
  const isExpired = certificate.validTo < serverNow()
  return (
    <div className="grid content-start gap-4">
      <p className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
        <UntrustedText text={`${host}:${port}`} />
      </p>
      {expected !== null && !isExpected && (
        <Notice tone="critical">{t(isInstalled ? 'setup:certNotInstalled' : 'setup:certDiffersFromJoin')}</Notice>
      )}
      <p className="text-ink-2">
        {isExpected ? t('setup:certFromJoin') : certificate.trusted ? t('setup:certTrusted') : t('setup:certLead')}
      </p>
      <KeyValues
        rows={[
          { label: t('setup:certSubject'), value: <UntrustedText text={certificate.subject} /> },
          {
            label: t('setup:certIssuer'),
            value: certificate.selfSigned ? t('setup:certSelf') : <UntrustedText text={certificate.issuer} />,
          },
          {
            label: t('setup:certValid'),
            value: isExpired ? (
              <span className="inline-flex items-center gap-1.75 align-middle text-warn whitespace-normal">
                <StatusIcon name="warn" />
                <span>
                  {range} {t('setup:certExpired')}
                </span>
              </span>
            ) : (
              range
            ),
          },
          { label: t('setup:certNames'), value: <UntrustedText text={certificate.altNames.join(', ')} max={300} /> },
          { label: t('setup:certPrint'), value: <Fingerprint value={certificate.fingerprint} /> },
        ]}
      />
      <CompareAndTrust
        command={compareCommand}
        mustCompare={!isExpected && (expected !== null || !certificate.trusted)}
        busy={busy}
        error={error}
        onTrust={onTrust}
        {...(onOther ? { onOther } : {})}
      />
    </div>
  )
}

type TrustProps = Omit<Props, 'probe' | 'expected' | 'isInstalled'> & { command: string; mustCompare: boolean }

/**
 * Shows the command that prints the fingerprint on the node, a checkbox to confirm that it matches, and the Trust
 * button.
 */
export function CompareAndTrust({ command, mustCompare, busy, error, onTrust, onOther }: TrustProps) {
  const t = useT()
  const [same, setSame] = useState(false)
  const isReady = !mustCompare || same
  return (
    <>
      {mustCompare && (
        <>
          <div>
            <p className="text-sm text-ink-2">{t('setup:certCompare')}</p>
            <CodeLine command={command} />
          </div>
          <CheckField label={t('setup:certSame')} checked={same} onChange={(event) => setSame(event.target.checked)} />
        </>
      )}
      {error}
      <div className="flex flex-wrap items-center gap-2">
        <Button variant="primary" busy={busy} off={isReady ? null : t('setup:certFirst')} onClick={onTrust}>
          {t('setup:certGo')}
        </Button>
        {onOther && (
          <Button variant="quiet" onClick={onOther}>
            {t('setup:certOther')}
          </Button>
        )}
      </div>
    </>
  )
}
