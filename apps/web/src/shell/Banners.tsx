import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import {
  useIsClusterAdmin,
  useTimeDerivedValue,
  useIsTerminalCodeSession,
  useNow,
  useSession,
  useStreamState,
} from '../api/index.ts'
import { SignInLink, useCluster, useLastRead } from '../cluster/index.ts'
import { formatAge, formatClock, formatDateTime } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { useShutdownUnderWay } from '../runs/index.ts'
import { cleanText, cx, StatusIcon, type StatusIconName, UntrustedText } from '../ui/index.ts'

/** Reasons for old data: the session, Steward itself, or the connection to the cluster. */
export function Banners({ cluster }: { cluster: string | null }) {
  return (
    <>
      <SessionBanner />
      <OwnDataBanners />
      {cluster !== null && <StewardBanner />}
      {cluster !== null && <StalledBanner />}
      {cluster !== null && <ConnectionBanner cluster={cluster} />}
      {cluster !== null && <SaveBanner />}
      {cluster !== null && <FreezeBanner cluster={cluster} />}
    </>
  )
}

function SessionBanner() {
  const t = useT()
  const session = useSession()?.session
  if (!session || session.mode === 'signed-in') return null
  return (
    <Banner kind="stale" mark="frozen" end={<SignInLink className="" />}>
      {session.mode === 'known' ? t('shell:bannerKnown') : t('shell:bannerTerminal')}
    </Banner>
  )
}

function OwnDataBanners() {
  const { t, locale } = useLocale()
  const state = useSession()
  const { rollback, hasLostSecrets, needsBackupPassword, isBackupPasswordOutdated } = state?.ownData ?? {}
  const link = state?.session?.admin && <Link {...paths.ownBackup()}>{t('shell:bannerDataLink')}</Link>
  return (
    <>
      {rollback && (
        <Banner kind="stale" mark="notice" end={link}>
          {rollback.to === null
            ? t('shell:bannerRollback')
            : t('shell:bannerRollbackTo', { time: formatDateTime(rollback.to, locale) })}
        </Banner>
      )}
      {needsBackupPassword && !isBackupPasswordOutdated && state?.session?.user === 'root@pam' && (
        <Banner kind="stale" mark="notice" end={link}>
          {t('shell:bannerBackupPassword')}
        </Banner>
      )}
      {hasLostSecrets && (
        <Banner kind="stale" mark="warn" end={link}>
          {t('shell:bannerSecrets')}
        </Banner>
      )}
    </>
  )
}

function StewardBanner() {
  const { t, locale } = useLocale()
  const stream = useStreamState()
  const now = useNow()
  const readAt = useLastRead()
  // A stream that reconnects within seconds needs no banner; the status bar already shows it.
  if (stream.state !== 'lost' || now - stream.since < 10) return null
  const age = formatAge(now - stream.since, locale)
  // An app that was opened without a connection shows what may be days old.
  const time = formatDateTime(readAt ?? stream.since, locale)
  return <Banner kind="stale">{t('shell:bannerSteward', { age, time })}</Banner>
}

function StalledBanner() {
  const t = useT()
  return useCluster().clusterStatus?.isStalled ? <Banner kind="critical">{t('shell:bannerStalled')}</Banner> : null
}

function SaveBanner() {
  const t = useT()
  return useCluster().clusterStatus?.judgement.saveFailed ? (
    <Banner kind="critical">{t('shell:bannerSave')}</Banner>
  ) : null
}

function AwayBanner({ since, nextTryAt, message }: { since: number; nextTryAt: number; message: string }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const shutdown = useShutdownUnderWay()
  if (shutdown && shutdown.state !== 'needs-attention' && shutdown.power?.offSince)
    return <Banner kind="stale">{t('shell:bannerShutDown')}</Banner>
  const age = formatAge(now - since, locale)
  const left = nextTryAt - now
  return (
    <Banner kind="critical" end={<UntrustedText text={message} max={120} mono />}>
      {left > 0 ? t('shell:bannerAway', { age, next: formatAge(left, locale) }) : t('shell:bannerAwayNow', { age })}
    </Banner>
  )
}

function ConnectionBanner({ cluster }: { cluster: string }) {
  const t = useT()
  const { connection, reinstalled } = useCluster().clusterStatus ?? {}
  const admin = useIsClusterAdmin(cluster)
  if (!connection) return null
  if (reinstalled?.isMember === false && connection.state !== 'away')
    return (
      <Banner kind="critical" end={<Link {...paths.reconnect(cluster)}>{t('shell:reconnect')}</Link>}>
        {t('overview:head-reinstalled', { endpoint: cleanText(reinstalled.node, 63).plain })}
      </Banner>
    )
  switch (connection.state) {
    case 'connected':
      // A reinstalled member is a problem of its own, and must not be trusted before it has joined.
      return connection.changed && connection.changed.endpoint !== reinstalled?.node ? (
        <ChangedCertificate cluster={cluster} {...connection.changed} kind="stale" />
      ) : null
    case 'joined':
      return (
        <Banner kind="stale" end={admin && <Link {...paths.clusterSettings()}>{t('shell:bannerJoinedLink')}</Link>}>
          {t('shell:bannerJoined', { cluster: connection.name })}
        </Banner>
      )
    case 'connecting':
      return (
        <Banner kind="stale" mark="busy">
          {t('shell:bannerConnecting')}
        </Banner>
      )
    case 'waiting-for-sign-in':
      return <Banner kind="stale">{t('shell:bannerWaiting')}</Banner>
    case 'away':
      return <AwayBanner {...connection} />
    case 'certificate-changed':
      return <ChangedCertificate cluster={cluster} endpoint={connection.endpoint} kind="critical" />
    case 'token-refused':
      return (
        <Banner
          kind="critical"
          end={admin && <Link {...paths.fixConnection(cluster, 'reading')}>{t('shell:bannerTokenLink')}</Link>}
        >
          {t('shell:bannerToken', { time: formatClock(connection.since) })}
        </Banner>
      )
  }
}

type Changed = { cluster: string; endpoint: string; kind: 'stale' | 'critical' }

function ChangedCertificate({ cluster, endpoint, kind }: Changed) {
  const t = useT()
  const admin = useIsClusterAdmin(cluster)
  const isTerminal = useIsTerminalCodeSession()
  return (
    <Banner
      kind={kind}
      end={
        (admin || isTerminal) && (
          <Link {...paths.fixConnection(cluster, 'repin')}>{t('shell:bannerCertificateLink')}</Link>
        )
      }
    >
      {t('shell:bannerCertificate', { endpoint })}
    </Banner>
  )
}

/** On every page: who stopped all changes to this cluster, until when, and why. */
function FreezeBanner({ cluster }: { cluster: string }) {
  const { t, locale } = useLocale()
  const administers = useIsClusterAdmin(cluster)
  const freeze = useCluster().clusterStatus?.freeze ?? null
  const until = freeze?.until ?? null
  const isPast = useTimeDerivedValue((now) => until !== null && until <= now)
  if (!freeze || isPast) return null
  const by = cleanText(freeze.by, 80).plain
  return (
    <Banner kind="frozen" mark="frozen" end={administers && <Link {...paths.freeze(cluster)}>{t('shell:thaw')}</Link>}>
      {until === null
        ? t('shell:bannerFrozen', { by })
        : t('shell:bannerFrozenUntil', { by, time: formatDateTime(until, locale) })}{' '}
      {freeze.reason !== '' && <UntrustedText text={freeze.reason} max={200} />}
    </Banner>
  )
}

type Props = { kind: keyof typeof bannerClasses; mark?: StatusIconName; end?: ReactNode; children: ReactNode }

const bannerClasses = {
  critical: 'bg-critical-fill text-on-critical',
  stale: 'bg-unknown-wash text-ink',
  // The icon takes the text colour, because its own colour is the background here.
  frozen: 'bg-frozen-fill text-on-frozen [&_path]:stroke-current',
}

function Banner({ kind, mark = 'unknown', end, children }: Props) {
  return (
    <div
      className={cx(
        'flex flex-wrap items-center gap-3 px-gutter py-2 text-sm font-medium *:min-w-0 [&_a]:underline [&_a]:underline-offset-[0.2em]',
        bannerClasses[kind],
      )}
      role="status"
    >
      {kind !== 'critical' && <StatusIcon name={mark} />}
      <span className="flex-[1_1_14rem]">{children}</span>
      {end}
    </div>
  )
}
