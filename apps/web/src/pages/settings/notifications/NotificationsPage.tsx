import { isMachineReadTarget, type Notification, type NotificationTarget } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { apiQuery, toApiError, usePublicUrl } from '../../../api/index.ts'
import { ClusterFrame } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { type T, useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  ButtonLink,
  type Column,
  DataTable,
  EmptyState,
  Icon,
  PageHead,
  UntrustedText,
  Section,
  StatusLabel,
} from '../../../ui/index.ts'
import { PveSection } from './PveSection.tsx'
import { TargetForm } from './TargetForm.tsx'
import { UnsentSection } from './UnsentSection.tsx'

const Outcome = ({ t, row: { state, tries, answer }, at }: { t: T; row: Notification; at?: string }) => (
  <>
    <StatusLabel mark={state === 'sent' ? 'ok' : 'critical'} tone={state === 'sent' ? 'plain' : 'critical'}>
      {t(`notifications:state-${state}`)}
      {at !== undefined && `, ${at}`}
    </StatusLabel>
    <p className="text-sm font-normal text-ink-2">
      {state === 'failed' && `${t('notifications:tries', { count: tries })}: `}
      <UntrustedText text={answer} max={200} />
    </p>
  </>
)

const targetColumns = (t: T, when: (at: number) => string): readonly Column<NotificationTarget>[] => [
  {
    id: 'name',
    head: t('notifications:name'),
    cell: ({ id, name }) => (
      <Link {...paths.notificationTarget(id)}>
        <UntrustedText text={name} max={60} />
      </Link>
    ),
  },
  { id: 'kind', head: t('notifications:kind'), onPhone: 'beside', cell: ({ kind }) => t(`notifications:kind-${kind}`) },
  {
    id: 'severity',
    head: t('notifications:severity'),
    onPhone: 'below',
    cell: ({ kind, enabled, severity, settings, route }) =>
      !enabled ? (
        t('notifications:disabled')
      ) : kind === 'homeassistant' ? (
        t('notifications:sensors')
      ) : kind === 'heartbeat' ? (
        t('notifications:every', { count: Number(settings['minutes']) })
      ) : (
        <>
          {t(`notifications:least-${severity}`)}
          {Object.values(route).some((list) => list.length > 0) && (
            <p className="text-sm font-normal text-ink-2">{t('notifications:limited')}</p>
          )}
        </>
      ),
  },
  {
    id: 'last',
    head: t('notifications:last'),
    onPhone: 'below',
    cell: ({ last, isExpired }) =>
      isExpired ? (
        <StatusLabel mark="critical" tone="critical" wrap>
          {t('notifications:expired')}
        </StatusLabel>
      ) : last ? (
        <Outcome t={t} row={last} at={when(last.at)} />
      ) : (
        t('notifications:noneSent')
      ),
  },
]

const sentColumns = (
  t: T,
  nameOf: (id: string) => string,
  when: (at: number) => string,
): readonly Column<Notification>[] => [
  { id: 'title', head: t('notifications:message'), cell: ({ title }) => <UntrustedText text={title} max={200} /> },
  {
    id: 'target',
    head: t('notifications:target'),
    onPhone: 'below',
    cell: ({ target }) => <UntrustedText text={nameOf(target)} max={60} />,
  },
  { id: 'state', head: t('notifications:state'), onPhone: 'below', cell: (row) => <Outcome t={t} row={row} /> },
  { id: 'when', head: t('notifications:when'), onPhone: 'below', width: '9rem', cell: ({ at }) => when(at) },
]

export function NotificationsPage() {
  const { t, locale } = useLocale()
  const targets = useQuery({ ...apiQuery('listTargets'), refetchInterval: 10_000 })
  const address = usePublicUrl()
  const sent = useQuery({ ...apiQuery('listNotifications'), refetchInterval: 10_000 })
  const clusters = useQuery(apiQuery('listConnections'))
  const unread = (clusters.data ?? []).filter(({ reading }) => reading === 'sign-in').map(({ name }) => name)
  const nameOf = (id: string) => targets.data?.find((target) => target.id === id)?.name ?? id
  const source = {
    isLoading: targets.isPending,
    error: targets.data === undefined && targets.error ? toApiError(targets.error) : null,
    again: () => void targets.refetch(),
  }
  const isFirst = targets.data?.length === 0
  const add = (
    <ButtonLink {...paths.notificationTarget('new')} variant="primary">
      <Icon name="plus" size={14} />
      {t('notifications:add')}
    </ButtonLink>
  )
  return (
    <>
      <PageHead
        title={t('notifications:title')}
        lead={t('notifications:lead')}
        aside={targets.data && !isFirst && add}
      />
      <ClusterFrame source={source}>
        {isFirst && <TargetForm target={null} />}
        <Section label={t('notifications:targets')} heavy={!isFirst}>
          {isFirst ? (
            <EmptyState title={t('notifications:none')}>{t('notifications:noneWhy')}</EmptyState>
          ) : (
            <DataTable
              label={t('notifications:targets')}
              columns={targetColumns(t, (at) => formatDateTime(at, locale))}
              rows={targets.data ?? []}
              keyOf={({ id }) => id}
            />
          )}
          {address === null && targets.data?.some(({ kind }) => kind !== 'push' && !isMachineReadTarget(kind)) && (
            <p className="pt-2.5 text-sm">
              <StatusLabel mark="unknown" tone="unknown" wrap>
                {t('notifications:noAddress')}
              </StatusLabel>
            </p>
          )}
          {unread.length > 0 && (
            <p className="pt-2.5 text-sm">
              <StatusLabel mark="unknown" tone="unknown" wrap>
                {t('notifications:needsToken', { clusters: unread.join(', ') })}
              </StatusLabel>
            </p>
          )}
        </Section>
        <UnsentSection
          targets={targets.data ?? []}
          clusters={new Map(clusters.data?.map(({ id, name }) => [id, name]))}
          when={(at) => formatDateTime(at, locale)}
        />
        <Section label={t('notifications:sent')}>
          {(sent.data ?? []).length === 0 ? (
            <EmptyState title={t('notifications:noneSent')} />
          ) : (
            <DataTable
              label={t('notifications:sent')}
              columns={sentColumns(t, nameOf, (at) => formatDateTime(at, locale))}
              rows={sent.data ?? []}
              keyOf={({ id }) => String(id)}
            />
          )}
        </Section>
        <PveSection
          nameOf={(id) => clusters.data?.find((cluster) => cluster.id === id)?.name ?? id}
          when={(at) => formatDateTime(at, locale)}
        />
      </ClusterFrame>
    </>
  )
}
