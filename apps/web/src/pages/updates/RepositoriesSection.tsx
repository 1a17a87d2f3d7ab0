import type { NodeRow } from '@steward/contracts'
import type { Repositories, Subscription } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pve } from '../../api/index.ts'
import { PveAnswer, useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOffered } from '../../runs/index.ts'
import { ButtonLink, Disclosure, inSentence, type MarkName, Quote, Section, State, type Tone } from '../../ui/index.ts'
import { MirrorLines } from './MirrorLines.tsx'
import { judgeRepositories, type RepositoryIssue } from './repositories.ts'

const drawn: Readonly<Record<RepositoryIssue, { mark: MarkName; tone: Tone }>> = {
  'enterprise-unpaid': { mark: 'warn', tone: 'warn' },
  none: { mark: 'warn', tone: 'warn' },
  test: { mark: 'notice', tone: 'notice' },
  unread: { mark: 'unknown', tone: 'unknown' },
}

/** A node's repositories. `named`: show the node's name, for a page that lists several nodes. */
export function RepositoriesSection({ node: { name, version }, named = false }: { node: NodeRow; named?: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const node = inSentence(name)
  const repositories = useQuery({ ...pve(cluster, 'nodeRepositories', { node: name }), staleTime: 60_000 })
  const subscription = useQuery({ ...pve(cluster, 'nodeSubscription', { node: name }), staleTime: 60_000 }).data?.data
  return (
    <Section
      label={named ? node : t('node:repositories')}
      small={subscription && `${t('node:subscription')}: ${subscriptionLabel(subscription, t)}`}
    >
      <PveAnswer query={repositories} right={{ privilege: 'Sys.Audit', path: `/nodes/${name}` }} node={node}>
        {(told) => <Repositories told={told} subscription={subscription?.status} node={node} />}
      </PveAnswer>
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
function subscriptionLabel(told: Subscription, t: T): string {
  const status = told.status.toLowerCase()
  if (status === 'notfound' || status === 'new') return t('node:subscriptionNone')
  if (status === 'active')
    return t('node:subscriptionActive', {
      product: inSentence(told.productname ?? told.level ?? '?', 60),
      due: inSentence(told.nextduedate ?? '?', 12),
    })
  return t('node:subscriptionState', { status: inSentence(told.status, 24) })
}

type RepositoriesProps = { told: Repositories; subscription: string | undefined; node: string }

function Repositories({ told, subscription, node }: RepositoriesProps) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOffered()
  const { issues, enabled } = judgeRepositories(told, subscription?.toLowerCase())
  const warnings = told.infos.filter(({ kind }) => kind === 'warning')
  return (
    <ul className="grid content-start gap-2 text-sm">
      {enabled.length > 0 && (
        <li>{t('node:repoFine', { names: enabled.map((name) => inSentence(name)).join(', ') })}</li>
      )}
      {issues.map((issue) => (
        <li key={issue}>
          <State {...drawn[issue]}>
            <span className="whitespace-normal">{t(`node:repo-${issue}`)}</span>
          </State>
        </li>
      ))}
      {(issues.includes('enterprise-unpaid') || issues.includes('none')) && offered.has('node-free-repositories') && (
        <li>
          <ButtonLink size="small" {...paths.askRun(cluster, { runbook: 'node-free-repositories', given: { node } })}>
            {t('node:repoFree')}
          </ButtonLink>
        </li>
      )}
      {told.errors.map(({ path, error }) => (
        <li key={`${path} ${error}`}>
          <State mark="critical" tone="critical">
            <Quote text={path} max={120} mono /> {t('node:repoError')}
          </State>{' '}
          <Quote text={error} max={300} mono />
        </li>
      ))}
      {warnings.map(({ path, index, message }) => (
        <li key={`${path} ${index} ${message}`}>
          <State mark="notice">
            <Quote text={path} max={120} mono />
          </State>{' '}
          <Quote text={message} max={300} />
        </li>
      ))}
    </ul>
  )
}
