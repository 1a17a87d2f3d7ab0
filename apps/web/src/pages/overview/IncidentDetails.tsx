import type { ClusterStatus, Incident } from '@steward/contracts'
import { causeOfIncident, hasIncidentEnded, isAwaited, pastParamsOf } from '@steward/verdicts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { api, apiQuery, useIsClusterAdmin, useNow, useSubmit } from '../../api/index.ts'
import { FormError, translateRuleString, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, sanitizeInlineName, StatusIcon, WithRuleStrings } from '../../ui/index.ts'
import { incidentLinesOf, type IncidentLine } from '../findings/index.ts'

/** The incidents that have not ended. They are only requested while the cluster's status lists one. */
export function useOpenIncidents({ id: cluster, incidents = [] }: ClusterStatus): Incident[] {
  const { data } = useQuery({
    ...apiQuery('listIncidents', { params: { cluster } }),
    enabled: incidents.length > 0,
    staleTime: 0,
  })
  return (
    data?.incidents.filter(
      (incident) => !hasIncidentEnded(incident) && incidents.some(({ id }) => id === incident.id),
    ) ?? []
  )
}

export const effectItemClass =
  'grid grid-cols-[0.75rem_minmax(0,1fr)] gap-x-2 border-line pb-1.75 *:[svg]:mt-1 md:border-t md:pt-1.75'

const icons: Partial<Record<IncidentLine['outcome'], 'critical' | 'unknown' | 'stop'>> = {
  down: 'critical',
  unknown: 'unknown',
  off: 'stop',
  removed: 'stop',
}

/** List items for the guests of an incident. `note` belongs to those that are not back yet. */
export function IncidentItems({ incident, note }: { incident: Incident; note?: ReactNode }) {
  const t = useT()
  return incidentLinesOf(t, incident).map(({ outcome, text }, index) => (
    <li key={text} className={effectItemClass}>
      <StatusIcon name={icons[outcome] ?? 'ok'} />
      <span className="wrap-anywhere">
        {text}
        {index === 0 && incident.guests.some(isAwaited) && note}
      </span>
    </li>
  ))
}

/** For guests that are not going to come back. Until then an incident waits for them. */
export function CloseIncidentButton({ incident: { id } }: { incident: Incident }) {
  const t = useT()
  const cluster = useClusterId()
  const mark = useSubmit(async () => {
    await api.markIncidentSeen({ params: { cluster }, body: { id } })
  })
  if (!useIsClusterAdmin(cluster)) return null
  return (
    <>
      <Button busy={mark.busy} onClick={() => mark.run()}>
        {t('overview:closeIncident')}
      </Button>
      <FormError error={mark.error} />
    </>
  )
}

const maxLinks = 3

/** Below the headline, when guests are still missing although no problem is open. */
export function IncidentDetails({ cluster }: { cluster: ClusterStatus }) {
  const incidents = useOpenIncidents(cluster).filter(({ guests }) => guests.some(isAwaited))
  return (
    <WithRuleStrings rows={2}>
      {incidents.map((incident) => (
        <Story key={incident.id} incident={incident} />
      ))}
    </WithRuleStrings>
  )
}

function Story({ incident }: { incident: Incident }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const cause = causeOfIncident(incident)
  return (
    <section className="max-w-168 pb-3">
      <h2 className="pb-1.5 font-medium wrap-anywhere">
        {cause && translateRuleString(t, cause.rule, 'says', pastParamsOf(cause))}{' '}
        <span className="font-normal text-ink-3">{formatDateTime(incident.startedAt, locale, now)}</span>
      </h2>
      <ul>
        <IncidentItems incident={incident} />
      </ul>
      <p className="flex flex-wrap items-center gap-x-4">
        {incident.guests
          .filter(isAwaited)
          .slice(0, maxLinks)
          .map(({ vmid, name }) => (
            <Link key={vmid} {...paths.diagnose(cluster, String(vmid))} className="tap link-action">
              {t('overview:diagnoseGuest', { name: sanitizeInlineName(name, 40) })}
            </Link>
          ))}
        <CloseIncidentButton incident={incident} />
      </p>
    </section>
  )
}
