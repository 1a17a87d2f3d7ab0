import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useNow } from '../../api/index.ts'
import {
  ClusterFrame,
  openProblems,
  type Problem,
  problemTitleOf,
  useClusterId,
  useFindings,
  useNodes,
} from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type StatusIconName, UntrustedText, WithRuleStrings, Section, StatusLabel, type Tone } from '../../ui/index.ts'
import { type HealthLayer, healthLayerOf, healthLayers } from './layers.ts'
import { ComputeLines, NetworkLines, StorageLines } from './lines.tsx'

const lines: Readonly<Record<HealthLayer, () => ReactNode>> = {
  compute: ComputeLines,
  network: NetworkLines,
  storage: StorageLines,
}

/** Compute, network and storage side by side, each with the problems that the rules have found there. */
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
  const { grave, notices } = openProblems(findings.rows, now)
  const open = [...grave, ...notices]
  return (
    <div className="grid gap-x-10 pt-3 lg:grid-cols-3">
      {healthLayers.map((layer) => {
        const own = open.filter(({ rows: [first] }) => first !== undefined && healthLayerOf(first) === layer)
        const Lines = lines[layer]
        return (
          <Section key={layer} label={t(`health:${layer}`)} bare>
            <div className="grid gap-4">
              {findings.isLoading ? (
                <StatusLabel mark="unknown" tone="unknown">
                  {t('health:checking')}
                </StatusLabel>
              ) : (
                <Problems problems={own} />
              )}
              <Lines />
            </div>
          </Section>
        )
      })}
    </div>
  )
}

const drawn: Readonly<Record<Problem['severity'], { mark: StatusIconName; tone: Tone }>> = {
  critical: { mark: 'critical', tone: 'critical' },
  warning: { mark: 'warn', tone: 'warn' },
  notice: { mark: 'notice', tone: 'notice' },
}

function Problems({ problems }: { problems: readonly Problem[] }) {
  const t = useT()
  const cluster = useClusterId()
  if (problems.length === 0) return <p className="text-sm text-ink-2">{t('health:none')}</p>
  return (
    <ul className="grid gap-2 text-sm">
      {problems.map((problem) => (
        <li key={problem.id}>
          <StatusLabel {...drawn[problem.severity]} wrap>
            <Link {...paths.finding(cluster, problem.rows[0]?.id ?? '')} className="text-ink">
              <UntrustedText text={problemTitleOf(t, problem)} max={200} />
            </Link>
          </StatusLabel>
        </li>
      ))}
    </ul>
  )
}
