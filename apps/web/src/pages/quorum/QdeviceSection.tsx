import type { QuorumStatus } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import {
  ButtonLink,
  CodeLine,
  sanitizeInlineName,
  KeyValues,
  UntrustedText,
  Section,
  StatusLabel,
} from '../../ui/index.ts'
import { listNames } from './names.ts'
import { Remark } from './Remark.tsx'

/** Shows whether a QDevice exists, whether one would help, and the commands for this cluster. */
export function QdeviceSection({ quorum, isRead }: { quorum: QuorumStatus; isRead: boolean }) {
  const t = useT()
  if (!quorum.qdevice && (quorum.qdeviceAdvice === 'not-needed' || (isRead && quorum.votes.length === 1))) return null
  return (
    <Section label={t('quorum:qdevice')} small={t('quorum:qdeviceSmall')}>
      <div className="grid content-start gap-4">
        <Advice quorum={quorum} />
        {quorum.qdevice && <QdeviceDetails qdevice={quorum.qdevice} />}
        {isRead && quorum.votes.length > 1 && (
          <div className="text-sm text-ink-3">
            <p>{t('quorum:qdeviceOneView')}</p>
            {/* The set-up ends with the same look. */}
            {quorum.qdeviceAdvice !== 'add' && (
              <>
                <p>{t('quorum:qdeviceLook')}</p>
                <CodeLine command="pvecm status" />
              </>
            )}
          </div>
        )}
      </div>
    </Section>
  )
}

function Advice({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const cluster = useClusterId()
  const names = quorum.votes.map(({ node }) => node)
  const count = names.length
  switch (quorum.qdeviceAdvice) {
    case null:
      return (
        <Remark mark="unknown" tone="unknown">
          {t('quorum:qdevice-unknown')}
        </Remark>
      )
    case 'add':
      return (
        <Said
          title={t('quorum:qdevice-add')}
          why={
            count === 2
              ? t('quorum:qdevice-addTwo', { names: listNames(names) })
              : t('quorum:qdevice-addEven', { count })
          }
        >
          <div>
            <ButtonLink {...paths.askRun(cluster, { runbook: 'qdevice-setup' })}>{t('quorum:qdeviceSetup')}</ButtonLink>
          </div>
        </Said>
      )
    case 'keep':
      return (
        <Said title={t('quorum:qdevice-keep')} why={t('quorum:qdevice-keepWhy')}>
          <div>
            <RemoveLink />
          </div>
        </Said>
      )
    case 'repair':
      return (
        <Said title={t('quorum:qdevice-repair')} why={t('quorum:qdevice-repairWhy')}>
          <p className="text-sm">
            {t('quorum:cmdHost', { host: sanitizeInlineName(withoutPort(quorum.qdevice?.host ?? '?')) })}
          </p>
          <CodeLine command="systemctl status corosync-qnetd" />
          <p className="text-sm">{t('quorum:cmdNodes', { names: listNames(names) })}</p>
          <CodeLine command="systemctl restart corosync-qdevice" />
        </Said>
      )
    case 'remove':
      return (
        <Said
          title={t('quorum:qdevice-remove')}
          why={t('quorum:qdevice-removeWhy', { count, votes: quorum.qdevice?.votes ?? '?' })}
        >
          <div>
            <RemoveLink />
          </div>
        </Said>
      )
    case 'not-needed':
      return null
  }
}

const withoutPort = (host: string) => host.replace(/:\d+$/, '')

function Said({ title, why, children }: { title: string; why: string; children?: ReactNode }) {
  return (
    <div className="grid max-w-224 gap-2">
      <h3 className="font-medium">{title}</h3>
      <p className="max-w-[74ch] text-sm text-ink-2">{why}</p>
      {children}
    </div>
  )
}

function RemoveLink() {
  const t = useT()
  return (
    <ButtonLink {...paths.planRun(useClusterId(), toPlanSearch({ runbook: 'qdevice-remove', input: {} }))}>
      {t('quorum:qdeviceTakeOut')}
    </ButtonLink>
  )
}

function QdeviceDetails({ qdevice }: { qdevice: NonNullable<QuorumStatus['qdevice']> }) {
  const t = useT()
  const connected = qdevice.state === 'Connected'
  return (
    <KeyValues
      rows={[
        {
          label: t('quorum:qdeviceState'),
          value: (
            <StatusLabel mark={connected ? 'ok' : 'warn'} tone={connected ? 'plain' : 'warn'}>
              <UntrustedText text={qdevice.state} max={60} />
            </StatusLabel>
          ),
        },
        { label: t('quorum:qdeviceHost'), value: <UntrustedText text={qdevice.host ?? '?'} max={80} mono /> },
        { label: t('quorum:qdeviceVotes'), value: qdevice.votes },
      ]}
    />
  )
}
