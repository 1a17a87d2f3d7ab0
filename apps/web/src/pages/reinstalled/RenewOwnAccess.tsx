import { pveNotificationsPath, type BrokenAccess, type OwnAccess } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import {
  absoluteUrlOf,
  api,
  apiQuery,
  queryClient,
  useIsClusterAdmin,
  usePublicUrl,
  useSubmit,
} from '../../api/index.ts'
import { FormError, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { startOrConfirm, translateRunMessage } from '../../runs/index.ts'
import {
  Button,
  sanitizeInlineName,
  Section,
  StatusList,
  StatusListItem,
  UntrustedText,
  WithRunStrings,
} from '../../ui/index.ts'

const lacksTarget = ({ broken }: OwnAccess): boolean => broken.some(({ kind }) => kind === 'notifications')
const lacksTokens = ({ broken }: OwnAccess): boolean => broken.some(({ isRenewable }) => isRenewable)

/** What of Steward's own no longer works after a node was reinstalled, with its repair. Only for administrators. */
export function RenewOwnAccess({ node }: { node: string }) {
  const t = useT()
  if (!useIsClusterAdmin(useClusterId())) return null
  return (
    <Section label={t('reinstalled:ownAccess')}>
      <WithRunStrings>
        <Repairs node={node} />
      </WithRunStrings>
    </Section>
  )
}

function Repairs({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const params = { cluster, node }
  const url = `${usePublicUrl() ?? absoluteUrlOf('')}${pveNotificationsPath(cluster)}`
  const query = apiQuery('readOwnAccess', { params })
  const access = useQuery({
    ...query,
    // The target is created by a run, which ends later.
    refetchInterval: ({ state }) => (state.data && lacksTarget(state.data) && !lacksTokens(state.data) ? 5000 : false),
  })
  const { data, error } = access
  const renew = useSubmit(async () => {
    const left = await api.renewOwnAccess({ params })
    queryClient.setQueryData(query.queryKey, left)
    if (lacksTarget(left))
      await startOrConfirm(cluster, { runbook: 'pve-notifications', input: { url } }, t('notifications:pve'))
  })
  const resume = useSubmit(
    async () => void queryClient.setQueryData(query.queryKey, await api.resumeNodeSchedules({ params })),
  )
  if (error || !data) return <QueryBoundary query={access} rows={2} />
  const mustRenew = data.broken.some((item) => item.isRenewable && item.kind !== 'board' && item.error === null)
  return (
    <div className="grid gap-3" aria-live="polite">
      <StatusList>
        {data.broken.length === 0 && <StatusListItem mark="ok">{t('reinstalled:allWorks')}</StatusListItem>}
        {data.broken.map((item) => (
          <Broken key={`${item.kind} ${item.name}`} item={item} />
        ))}
        {data.paused.map(({ id, title }) => (
          <StatusListItem key={id} mark="off">
            {t('reinstalled:paused', { name: translateRunMessage(t, title) })}
          </StatusListItem>
        ))}
      </StatusList>
      <FormError error={renew.error ?? resume.error} />
      <div className="flex flex-wrap gap-2 empty:hidden">
        {(lacksTokens(data) || lacksTarget(data)) && (
          <Button variant="primary" busy={renew.busy} onClick={() => renew.run()}>
            {t('reinstalled:renew')}
          </Button>
        )}
        {data.paused.length > 0 && (
          <Button busy={resume.busy} off={mustRenew ? t('reinstalled:renewFirst') : null} onClick={() => resume.run()}>
            {t('reinstalled:resume')}
          </Button>
        )}
      </div>
    </div>
  )
}

const pageOf = (kind: BrokenAccess['kind'], cluster: string) =>
  ({
    reading: paths.fixConnection(cluster, 'reading'),
    'restore-test': paths.backups(cluster),
    backups: paths.backups(cluster),
    schedule: paths.schedules(cluster),
    board: paths.boards(),
    ups: paths.cluster(cluster, 'power'),
    notifications: paths.notifications(),
    ssh: paths.nodeShell(cluster),
    device: paths.boards(),
  })[kind]

function Broken({ item: { kind, name, title, reason, error, isRenewable } }: { item: BrokenAccess }) {
  const t = useT()
  const cluster = useClusterId()
  const shown = title ? translateRunMessage(t, title) : sanitizeInlineName(name)
  const why = error === null ? reason && translateRunMessage(t, reason) : <UntrustedText text={error} max={200} mono />
  return (
    <StatusListItem mark="warn" small={why ?? undefined}>
      {reason ? shown : t(`reinstalled:broken-${kind}`, { name: shown })}
      {(!isRenewable || error !== null) && (
        <Link {...pageOf(kind, cluster)} className="link tap ms-3">
          {t('reinstalled:open')}
        </Link>
      )}
    </StatusListItem>
  )
}
