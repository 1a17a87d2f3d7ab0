import type { Service } from '@steward/pve-format'
import { useMemo, useState } from 'react'
import { NodeQueryBoundary, clusterAuditPermission, useCluster } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { SuggestedRunLinks } from '../../runs/index.ts'
import {
  Button,
  type Column,
  DataTable,
  type StatusIconName,
  UntrustedText,
  WithRunStrings,
  Section,
  StatusLabel,
  type Tone,
} from '../../ui/index.ts'
import { serviceState, type ServiceState, serviceTone } from './services.ts'
import type { NodeQueries } from './use-node-queries.ts'

export function ServicesSection({ queries, node, name }: { queries: NodeQueries; node: string; name: string }) {
  const t = useT()
  return (
    <Section label={t('node:services')}>
      <NodeQueryBoundary query={queries.services} right={clusterAuditPermission} node={node}>
        {(services) => <Services services={services} node={name} />}
      </NodeQueryBoundary>
    </Section>
  )
}

const drawn: Readonly<Record<ServiceState, { mark: StatusIconName; tone: Tone }>> = {
  running: { mark: 'run', tone: 'plain' },
  oneshot: { mark: 'ok', tone: 'plain' },
  dead: { mark: 'stop', tone: 'plain' },
  failed: { mark: 'stop', tone: 'plain' },
  off: { mark: 'off', tone: 'plain' },
  absent: { mark: 'off', tone: 'plain' },
  other: { mark: 'unknown', tone: 'unknown' },
}
const rank = ['failed', 'dead', 'other', 'running', 'oneshot', 'off', 'absent']

/** Services that should run but do not are listed. The others are one sentence until they are unfolded. */
function Services({ services, node }: { services: readonly Service[]; node: string }) {
  const t = useT()
  const [opened, setOpened] = useState(false)
  const isAlone = useCluster().clusterStatus?.singleNode === true
  const columns = useMemo(() => toColumns(t, isAlone), [t, isAlone])
  const sorted = useMemo(
    () => services.toSorted((a, b) => rank.indexOf(serviceState(a, isAlone)) - rank.indexOf(serviceState(b, isAlone))),
    [services, isAlone],
  )
  const bad = sorted.filter((service) => serviceTone(service, isAlone) !== null)
  const running = sorted.filter((service) => serviceState(service) === 'running').length
  const shown = opened ? sorted : bad
  return (
    <div className="grid content-start gap-4">
      <p className="text-sm">
        {bad.length > 0 ? t('node:servicesDead', { count: bad.length }) : t('node:servicesFine', { count: running })}
      </p>
      {shown.length > 0 && (
        <DataTable
          label={t('node:services')}
          dense
          columns={columns}
          rows={shown}
          keyOf={({ service }) => service}
          isOld={(service) => serviceState(service) === 'absent'}
        />
      )}
      {bad.length > 0 && (
        <WithRunStrings>
          {bad.map(({ service }) => (
            <SuggestedRunLinks key={service} guide="repair-service" about={{ node, service }} />
          ))}
        </WithRunStrings>
      )}
      {!opened && (
        <div className="flex flex-wrap items-center gap-2">
          <Button size="small" onClick={() => setOpened(true)}>
            {t('node:servicesAll', { count: services.length })}
          </Button>
        </div>
      )}
    </div>
  )
}

const toColumns = (t: T, isAlone: boolean): Column<Service>[] => [
  {
    id: 'service',
    head: t('node:service'),
    width: '14rem',
    cell: ({ service }) => <UntrustedText text={service} max={60} mono />,
  },
  {
    id: 'state',
    head: t('node:link'),
    onPhone: 'beside',
    width: '14rem',
    cell: (service) => {
      const state = serviceState(service, isAlone)
      const tone = serviceTone(service, isAlone)
      return <StatusLabel {...(tone ? { mark: tone, tone } : drawn[state])}>{t(`node:service-${state}`)}</StatusLabel>
    },
  },
  {
    id: 'desc',
    head: '',
    onPhone: 'below',
    cell: ({ desc }) => (
      <span className="text-ink-2">
        <UntrustedText text={desc ?? ''} max={90} />
      </span>
    ),
  },
  {
    id: 'boot',
    head: t('node:atBoot'),
    onPhone: 'never',
    cell: (service) => (
      <span className="font-mono text-[0.93em] wrap-anywhere text-ink-3">
        <UntrustedText text={service['unit-state'] ?? '?'} max={24} />
      </span>
    ),
  },
]
