import type { RecoveryPlan } from '@steward/contracts'
import type { ReactNode } from 'react'
import { useLocale, useT } from '../../messages/index.ts'
import { sanitizeInlineName, Section } from '../../ui/index.ts'
import { fullDate } from './full-date.ts'

const answers = ['version', 'fileSystem', 'timeZone', 'card', 'hostName', 'address', 'gateway', 'dns'] as const

const Step = ({ title, children }: { title: string; children: ReactNode }) => (
  <li className="break-inside-avoid ps-1 pb-4 marker:font-medium">
    <h3 className="font-medium">{title}</h3>
    <div className="grid grid-cols-1 gap-1.5 pt-1 text-sm wrap-anywhere text-ink-2">{children}</div>
  </li>
)

/** In decimal gigabytes, as on a disk's label. */
const Disks = ({ disks }: { disks: RecoveryPlan['bootDisks'] }) => (
  <ul className="text-ink">
    {disks.map(({ serial, model, sizeBytes, storages }, index) => (
      <li key={serial ?? index}>
        {sanitizeInlineName(
          [serial, model, `${Math.round(sizeBytes / 1e9)} GB`, storages.join(', ')].filter(Boolean).join(' · '),
          300,
        )}
      </li>
    ))}
  </ul>
)

export function RecoverySteps({ node, plan }: { node: string; plan: RecoveryPlan }) {
  const t = useT()
  const { bootDisks, otherDisks, installer, uplink, clusterName } = plan
  return (
    <Section bare label={t('recovery:steps')}>
      <ol className="list-decimal ps-5 pt-2">
        <Step title={t('recovery:disks')}>
          <p>{bootDisks.length === 0 ? t('recovery:bootUnknown') : t('recovery:boot', { count: bootDisks.length })}</p>
          <Disks disks={bootDisks} />
          {otherDisks.length > 0 && <p>{t('recovery:unplug')}</p>}
          <Disks disks={otherDisks} />
        </Step>
        <Step title={t('recovery:install')}>
          <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-0.5">
            {answers.map((name) => (
              <div key={name} className="contents">
                <dt>{t(`recovery:installer-${name}`)}</dt>
                <dd className="font-mono text-ink">
                  {sanitizeInlineName(installer[name] ?? t('recovery:notSet'), 253)}
                </dd>
              </div>
            ))}
          </dl>
          <p>{t('recovery:ownServers')}</p>
          {uplink.length > 0 && <p>{t('recovery:uplink', { names: sanitizeInlineName(uplink.join(', ')) })}</p>}
          {otherDisks.length > 0 && <p>{t('recovery:plugIn')}</p>}
          <p>{t(clusterName === null ? 'recovery:leaveEmpty' : 'recovery:leaveAlone')}</p>
        </Step>
        <StewardStep node={node} plan={plan} />
        <Step title={t('recovery:rebuild', { node })}>
          <p>{t(clusterName === null ? 'recovery:rebuildSingle' : 'recovery:rebuildMember', { node })}</p>
          <p>{t('recovery:afterwards')}</p>
        </Step>
      </ol>
    </Section>
  )
}

function StewardStep({ node, plan: { copy, clusterName, freeVmid } }: { node: string; plan: RecoveryPlan }) {
  const { t, locale } = useLocale()
  return (
    <Step title={t('recovery:steward')}>
      <p>{t('recovery:stewardAlive', { address: location.origin })}</p>
      <p>{t(clusterName === null ? 'recovery:stewardSingle' : 'recovery:stewardMember', { node })}</p>
      <code className="font-mono text-ink">{clusterName === null && `CTID=${freeVmid} `}sh deploy/lxc/install.sh</code>
      <p>{t('recovery:stewardRestore')}</p>
      <p className="text-ink">
        {copy.share !== null
          ? t('recovery:fileOnShare', { share: sanitizeInlineName(copy.share, 300) })
          : copy.at === null
            ? t('recovery:noFile')
            : t('recovery:fileDownloaded', { time: fullDate(copy.at, locale) })}
      </p>
    </Step>
  )
}
