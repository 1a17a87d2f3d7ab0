import type { UpsStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useNow } from '../../../api/index.ts'
import { FormError, useClusterId, DialogForm } from '../../../cluster/index.ts'
import { formatClock, formatDateTime } from '../../../format/index.ts'
import { useLocale, useT, type T } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../../runs/index.ts'
import {
  Badge,
  Button,
  ButtonLink,
  HeadlineClauses,
  PageHead,
  ResultColumn,
  ResultColumns,
  type ResultLine,
} from '../../../ui/index.ts'
import { BatteryChart } from './BatteryChart.tsx'
import { formatMinutes } from './ups-text.ts'
import { useUps, useUpsAction } from './use-ups.ts'

type Outage = NonNullable<UpsStatus['outage']>

function leadOf(t: T, { reading, automatic }: UpsStatus, { shutdownAt }: Outage): string {
  const runtimeSec = reading?.runtimeSec ?? null
  const state = !reading
    ? t('ups:outageSilent')
    : runtimeSec === null
      ? t('ups:outageNoRuntime')
      : t('ups:outageRuntime', { time: formatMinutes(t, runtimeSec) })
  const plan = !automatic
    ? t('ups:leadManual')
    : !automatic.canRun
      ? t('ups:leadNotReady')
      : shutdownAt === null
        ? t('ups:outageWhenLow')
        : t('ups:outageUntil', { time: formatClock(shutdownAt) })
  return t('ups:lead', { state, plan })
}

function comingUp(t: T, { automatic }: UpsStatus, { shutdownAt, lowAt }: Outage): ResultLine[] {
  const events = [
    [shutdownAt, 'ups:nextGuests'],
    [shutdownAt === null ? null : shutdownAt + (automatic?.guestsSec ?? 0), 'ups:nextNodes'],
    [lowAt, 'ups:nextLow'],
  ] as const
  return events
    .flatMap(([at, key]) => (at === null ? [] : { at, key }))
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, key }) => ({ text: t(key, { time: formatClock(at) }) }))
}

/** Heads the overview and the Power tab during a power cut, until the shutdown begins. */
export function OnBattery({ status, outage }: { status: UpsStatus; outage: Outage }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { shutdownAt, since } = outage
  const head =
    shutdownAt === null
      ? t('ups:outageHead')
      : t('ups:outageCountdown', { minutes: Math.max(1, Math.round((shutdownAt - now) / 60)) })
  const order = (
    <Link {...paths.cluster(cluster, 'power')} className="tap link-action">
      {t('power:order')}
    </Link>
  )
  return (
    <>
      <p className="mb-1.5 flex items-center gap-2 text-xs text-ink-3">
        <Badge kind="critical">{t('findings:severity-critical')}</Badge>
        {t('overview:since', { time: formatDateTime(since, locale, now) })}
      </p>
      <PageHead
        title={head}
        size="headline"
        lead={leadOf(t, status, outage)}
        aside={<Actions status={status} outage={outage} />}
      >
        <HeadlineClauses text={head} />
      </PageHead>
      <ResultColumns>
        <ResultColumn
          label={t('overview:comingUp')}
          lines={comingUp(t, status, outage).map((line, index) => (index === 0 ? { ...line, action: order } : line))}
        />
        <ResultColumn label={t('findings:effects')} lines={[{ text: t('ups:schedulesWait') }]} />
        <BatteryChart outage={outage} reading={status.reading} now={now} />
      </ResultColumns>
    </>
  )
}

function Actions({ status, outage }: { status: UpsStatus; outage: Outage }) {
  const t = useT()
  const cluster = useClusterId()
  const [isAsking, setAsking] = useState(false)
  const act = useUpsAction(() => setAsking(false))
  const mayChange = useUps().settings?.mayChange
  const isOffered = useOfferedRunbooks().has('cluster-shutdown')
  if (!status.automatic?.canRun || !mayChange)
    return (
      isOffered && (
        <ButtonLink
          variant="primary"
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'cluster-shutdown', input: {} }))}
        >
          {t('power:shutDown')}
        </ButtonLink>
      )
    )
  return (
    <div className="flex flex-wrap items-center gap-2 max-sm:*:flex-1">
      <Button variant="primary" onClick={() => setAsking(true)}>
        {t('ups:now')}
      </Button>
      {outage.canWait && (
        <Button busy={act.busy && !isAsking} onClick={() => act.run('wait-longer')}>
          {t('ups:waitLonger')}
        </Button>
      )}
      {!isAsking && <FormError error={act.error} />}
      <DialogForm
        open={isAsking}
        title={t('ups:now')}
        lead={t('ups:nowWhat')}
        onClose={() => setAsking(false)}
        submit={{ ...act, run: () => act.run('shut-down-now') }}
        action={t('power:shutDown')}
      />
    </div>
  )
}
