import type { NodeRow } from '@steward/contracts'
import type { Repositories, Subscription } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import {
  ButtonLink,
  Disclosure,
  sanitizeInlineName,
  type StatusIconName,
  UntrustedText,
  Section,
  StatusLabel,
  type Tone,
} from '../../ui/index.ts'
import { MirrorLines } from './MirrorLines.tsx'
import { checkRepositories, type RepositoryIssue } from './repositories.ts'

const drawn: Readonly<Record<RepositoryIssue, { mark: StatusIconName; tone: Tone }>> = {
  'enterprise-unpaid': { mark: 'warn', tone: 'warn' },
  none: { mark: 'warn', tone: 'warn' },
  test: { mark: 'notice', tone: 'notice' },
  unread: { mark: 'unknown', tone: 'unknown' },
}

/** A node's repositories. `named`: show the node's name, for a page that lists several nodes. */
export function RepositoriesSection({ node: { name, version }, named = false }: { node: NodeRow; named?: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const node = sanitizeInlineName(name)
  const repositories = useQuery({ ...pveQuery(cluster, 'nodeRepositories', { node: name }), staleTime: 60_000 })
  const subscription = useQuery({ ...pveQuery(cluster, 'nodeSubscription', { node: name }), staleTime: 60_000 }).data
    ?.data
  return (
    <Section
      label={named ? node : t('node:repositories')}
      small={subscription && `${t('node:subscription')}: ${subscriptionLabel(subscription, t)}`}
    >
      <NodeQueryBoundary query={repositories} right={{ privilege: 'Sys.Audit', path: `/nodes/${name}` }} node={node}>
        {(reply) => <Repositories reply={reply} subscription={subscription?.status} node={node} />}
      </NodeQueryBoundary>
      {version !== null && (
        <div className="pt-3 text-sm">
          <Disclosure summary={t('node:mirrors')}>
            <MirrorLines release={version} node={node} />
          </Disclosure>
        </div>
      )}
    </Section>
  )
}

/** Mentioned only once and without a warning: a missing subscription is not an error. */
function subscriptionLabel(subscription: Subscription, t: T): string {
  const status = subscription.status.toLowerCase()
  if (status === 'notfound' || status === 'new') return t('node:subscriptionNone')
  if (status === 'active')
    return t('node:subscriptionActive', {
      product: sanitizeInlineName(subscription.productname ?? subscription.level ?? '?', 60),
      due: sanitizeInlineName(subscription.nextduedate ?? '?', 12),
    })
  return t('node:subscriptionState', { status: sanitizeInlineName(subscription.status, 24) })
}

type RepositoriesProps = { reply: Repositories; subscription: string | undefined; node: string }

function Repositories({ reply, subscription, node }: RepositoriesProps) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const { issues, enabled } = checkRepositories(reply, subscription?.toLowerCase())
  const warnings = reply.infos.filter(({ kind }) => kind === 'warning')
  return (
    <ul className="grid content-start gap-2 text-sm">
      {enabled.length > 0 && (
        <li>{t('node:repoFine', { names: enabled.map((name) => sanitizeInlineName(name)).join(', ') })}</li>
      )}
      {issues.map((issue) => (
        <li key={issue}>
          <StatusLabel {...drawn[issue]}>
            <span className="whitespace-normal">{t(`node:repo-${issue}`)}</span>
          </StatusLabel>
        </li>
      ))}
      {(issues.includes('enterprise-unpaid') || issues.includes('none')) && offered.has('node-free-repositories') && (
        <li>
          <ButtonLink size="small" {...paths.askRun(cluster, { runbook: 'node-free-repositories', given: { node } })}>
            {t('node:repoFree')}
          </ButtonLink>
        </li>
      )}
      {reply.errors.map(({ path, error }) => (
        <li key={`${path} ${error}`}>
          <StatusLabel mark="critical" tone="critical">
            <UntrustedText text={path} max={120} mono /> {t('node:repoError')}
          </StatusLabel>{' '}
          <UntrustedText text={error} max={300} mono />
        </li>
      ))}
      {warnings.map(({ path, index, message }) => (
        <li key={`${path} ${index} ${message}`}>
          <StatusLabel mark="notice">
            <UntrustedText text={path} max={120} mono />
          </StatusLabel>{' '}
          <UntrustedText text={message} max={300} />
        </li>
      ))}
    </ul>
  )
}
