import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { apiQuery, useNow } from '../../api/index.ts'
import { ClusterFrame, problemTitleOf, useCluster, useClusterId, useFindings, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { UntrustedText, WithRuleStrings, Section, StatusLabel } from '../../ui/index.ts'
import { type HealthLayer, healthLayers } from './layers.ts'
import { ComputeLines, NetworkLines, StorageLines } from './lines.tsx'
import { type AreaVerdict, areaVerdictOf } from './verdict.ts'

const lines: Readonly<Record<HealthLayer, () => ReactNode>> = {
  compute: ComputeLines,
  network: NetworkLines,
  storage: StorageLines,
}

/** Compute, network and storage side by side, each with its verdict. */
export function HealthTab({ children }: { children: ReactNode }) {
  return (
    <ClusterFrame source={useNodes()}>
      <WithRuleStrings rows={4}>
        <Layers />
        {children}
      </WithRuleStrings>
    </ClusterFrame>
  )
}

function Layers() {
  const t = useT()
  const now = useNow()
  const findings = useFindings()
  const { clusterStatus } = useCluster()
  const rules = useQuery(apiQuery('listRules', { params: { cluster: useClusterId() } })).data?.rules
  const missing = new Set(clusterStatus?.judgement.unchecked.map(({ part }) => part))
  const isChecked = rules && !findings.isLoading && clusterStatus?.judgement.complete
  const known = {
    findings: findings.rows,
    unchecked: isChecked
      ? rules.filter(({ state, why }) => state === 'crashed' || (why && missing.has(why.part)))
      : null,
    isStale: useNodes().isStale || clusterStatus?.connection.state !== 'connected',
    now,
  }
  return (
    <div className="grid gap-x-10 pt-3 lg:grid-cols-3">
      {healthLayers.map((layer) => {
        const Lines = lines[layer]
        return (
          <Section key={layer} label={t(`health:${layer}`)} bare>
            <div className="grid gap-4">
              <Verdict layer={layer} verdict={areaVerdictOf(layer, known)} />
              <Lines />
            </div>
          </Section>
        )
      })}
    </div>
  )
}

function Verdict({ layer, verdict }: { layer: HealthLayer; verdict: AreaVerdict }) {
  const t = useT()
  const cluster = useClusterId()
  const more = verdict.state === 'problem' ? verdict.more : 0
  return (
    <div className="grid content-start justify-items-start gap-1 lg:min-h-18">
      <p className="text-lg leading-snug font-medium">
        {verdict.state === 'problem' ? (
          <StatusLabel mark={verdict.worst.severity === 'critical' ? 'critical' : 'warn'} wrap>
            <Link {...paths.finding(cluster, verdict.worst.rows[0]?.id ?? '')} className="link-quiet">
              <UntrustedText text={problemTitleOf(t, verdict.worst)} max={200} />
            </Link>
          </StatusLabel>
        ) : (
          <StatusLabel mark={verdict.state === 'fine' ? 'ok' : 'unknown'} wrap>
            {t(verdict.state === 'fine' ? `health:fine-${layer}` : `health:${verdict.state}`)}
          </StatusLabel>
        )}
      </p>
      {more + verdict.notices > 0 && (
        <Link {...paths.findings(cluster)} className="link-action tap text-sm">
          {more > 0 ? t('health:more', { count: more }) : t('health:notices', { count: verdict.notices })}
        </Link>
      )}
    </div>
  )
}
