import type { QuorumStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, Section } from '../../ui/index.ts'

/** Links for creating a cluster and adding nodes to it. */
export function MembersSection({ quorum }: { quorum: QuorumStatus }) {
  const t = useT()
  const cluster = useClusterId()
  // No node can join without quorum. The page of the quorum says what to do.
  if (quorum.state !== 'single-node' && quorum.state !== 'quorate') return null
  const isAlone = quorum.state === 'single-node'
  return (
    <Section label={t('cluster:members')}>
      <div className="grid content-start justify-items-start gap-3">
        <p className="max-w-[74ch] text-sm text-ink-2">{t(isAlone ? 'cluster:createWhy' : 'cluster:joinWhy')}</p>
        <ButtonLink {...paths.askRun(cluster, { runbook: isAlone ? 'cluster-create' : 'cluster-join' })}>
          {t(isAlone ? 'cluster:create' : 'cluster:join')}
        </ButtonLink>
        {isAlone && (
          <p className="max-w-[74ch] text-sm text-ink-2">
            {t('cluster:joinOther')}{' '}
            <Link {...paths.addCluster()} className="link">
              {t('cluster:connectOther')}
            </Link>
          </p>
        )}
      </div>
    </Section>
  )
}
