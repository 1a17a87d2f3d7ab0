import type { ClusterFacts } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { ErrorNotice, PvePart, rootRight, useCluster, useClusterId, VotesFigure } from '../../facts/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, Clauses, KeyValues, Level, Loading, PageHead, Quote, Section } from '../../ui/index.ts'
import { MembersSection } from '../../runs/index.ts'
import { BackupsSection } from './BackupsSection.tsx'
import { HaSection } from './HaSection.tsx'
import { leadOf } from './lead.ts'
import { VersionsSection } from './VersionsSection.tsx'
import { pve } from '../../api/index.ts'

export function ClusterPage() {
  const t = useT()
  const { facts, error, again } = useCluster({ againMs: 30_000 })
  if (!facts)
    return (
      <>
        <PageHead title={t('cluster:title')} />
        {error ? <ErrorNotice error={error} onAgain={again} /> : <Loading />}
      </>
    )
  return <Known facts={facts} />
}

const worst = {
  quorate: 'fine',
  'single-node': 'fine',
  lost: 'critical',
  split: 'critical',
  unknown: 'unknown',
} as const
const levels = { fine: 'levelFine', critical: 'levelCritical', warn: 'levelWarn', unknown: 'levelUnknown' } as const

function Known({ facts }: { facts: ClusterFacts }) {
  const t = useT()
  const cluster = useClusterId()
  const { quorum } = facts
  const weakened = quorum.expectedLowered || (quorum.qdevice !== null && quorum.qdevice.state !== 'Connected')
  const level = quorum.state === 'quorate' && weakened ? 'warn' : worst[quorum.state]
  const title = t(`cluster:head-${quorum.state}`)
  return (
    <>
      <PageHead
        title={title}
        size="headline"
        lead={leadOf(t, quorum)}
        aside={quorum.votes.length > 0 && <VotesFigure quorum={quorum} large={quorum.votes.length <= 5} />}
      >
        <Clauses text={title} />
      </PageHead>
      <Level worst={level} label={t(`overview:${levels[level]}`)} />
      <Section label={t('shell:quorum')}>
        <div className="flex flex-wrap gap-2">
          <ButtonLink {...paths.quorum(cluster)}>{t('cluster:toQuorum')}</ButtonLink>
          <ButtonLink {...paths.health(cluster)}>{t('health:title')}</ButtonLink>
        </div>
      </Section>
      <MembersSection quorum={quorum} />
      <VersionsSection />
      <HaSection />
      <BackupsSection />
      <OptionsSection name={facts.name} />
    </>
  )
}

/** PVE's own keys: each option is a property string of its own, so they are shown as they are. */
function OptionsSection({ name }: { name: string | null }) {
  const t = useT()
  const cluster = useClusterId()
  const options = useQuery({ ...pve(cluster, 'clusterOptions', {}), staleTime: 60_000 })
  return (
    <Section label={t('cluster:options')} small={t('cluster:optionsSmall')}>
      <PvePart query={options} right={rootRight}>
        {(data) => {
          const set = Object.entries(data).flatMap(([key, value]) => {
            const text = sayValue(value)
            return text === '' ? [] : [{ label: key, value: <Quote text={text} max={400} mono /> }]
          })
          const known = name === null ? [] : [{ label: t('cluster:name'), value: <Quote text={name} max={63} /> }]
          if (set.length + known.length === 0) return <p className="text-sm text-ink-2">{t('cluster:optionsNone')}</p>
          return <KeyValues rows={[...known, ...set]} />
        }}
      </PvePart>
    </Section>
  )
}

function sayValue(value: unknown): string {
  if (typeof value === 'string') return value.trim()
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  if (Array.isArray(value)) return value.map(sayValue).join(', ')
  if (typeof value !== 'object' || value === null) return ''
  return Object.entries(value)
    .map(([key, inner]) => `${key}=${sayValue(inner)}`)
    .join(', ')
}
