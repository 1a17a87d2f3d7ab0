import type { ConnectionState } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatAge, formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Badge, ButtonLink, sanitizeInlineName, Section } from '../../ui/index.ts'
import { FindingFrame } from '../findings/index.ts'

/** A problem with the connection to the cluster, and how to solve it. All data below it is old. */
export function ConnectionProblem({
  connection,
  isReinstalled,
}: {
  connection: ConnectionState
  isReinstalled: boolean
}) {
  const t = useT()
  const cluster = useClusterId()
  if (connection.state === 'connected' || connection.state === 'connecting' || connection.state === 'joined')
    return null
  if (connection.state === 'waiting-for-sign-in')
    return (
      <Section label={t('overview:connection')}>
        <p className="text-sm">{t('overview:why-waiting')}</p>
      </Section>
    )
  if (connection.state === 'away' && connection.cause === 'slow') return null
  const fix =
    connection.state === 'certificate-changed' ? 'repin' : connection.state === 'token-refused' ? 'reading' : null
  return (
    <Section label={t('overview:connection')} bare>
      <FindingFrame
        flag={<Badge kind="critical">{t('overview:flag-critical')}</Badge>}
        since={<Since since={connection.since} />}
        title={why(t, connection)}
        {...(fix && {
          action: <ButtonLink {...paths.fixConnection(cluster, fix)}>{t(`overview:to-fix-${fix}`)}</ButtonLink>,
        })}
        {...(isReinstalled && {
          title: t('overview:why-reinstalled'),
          action: (
            <ButtonLink variant="primary" {...paths.reconnect(cluster)}>
              {t('shell:reconnect')}
            </ButtonLink>
          ),
        })}
      />
    </Section>
  )
}

type Broken = Extract<ConnectionState, { state: 'away' | 'certificate-changed' | 'token-refused' }>

function why(t: ReturnType<typeof useT>, connection: Broken): string {
  if (connection.state === 'certificate-changed') return t('overview:why-certificate')
  if (connection.state === 'away' && connection.cause) return t('overview:why-service', { service: connection.cause })
  const said = sanitizeInlineName(connection.message, 160)
  return connection.state === 'away' ? t('overview:why-away', { said }) : t('overview:why-token', { said })
}

function Since({ since }: { since: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const params = { time: formatDateTime(since, locale, now), age: formatAge(now - since, locale) }
  return <time>{t('overview:sinceAge', params)}</time>
}
