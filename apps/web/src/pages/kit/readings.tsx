import { useState } from 'react'
import { type T, useT } from '../../messages/index.ts'
import {
  Badge,
  type Column,
  DataTable,
  EmptyState,
  KeyValues,
  SpiritLevel,
  Loading,
  MeterWithPercent,
  Progress,
  Readout,
  Readouts,
  RowCheckbox,
  Sparkline,
  StatusLabel,
  Tag,
  UnknownValue,
} from '../../ui/index.ts'
import { KitSection, galleryRowClass } from './KitSection.tsx'

export function StateExamples() {
  const t = useT()
  return (
    <KitSection name="Level, Badge, State, Tag">
      <SpiritLevel worst="fine" />
      <SpiritLevel worst="warn" />
      <SpiritLevel worst="critical" />
      <SpiritLevel worst="unknown" />
      <div className={galleryRowClass}>
        {(['critical', 'warn', 'notice', 'ok', 'unknown', 'frozen', 'live'] as const).map((kind) => (
          <Badge key={kind} kind={kind}>
            {kind}
          </Badge>
        ))}
      </div>
      <div className={galleryRowClass}>
        <StatusLabel mark="run">{t('guests:state-running')}</StatusLabel>
        <StatusLabel mark="stop">{t('guests:state-stopped')}</StatusLabel>
        <StatusLabel mark="busy">{t('guests:state-busy')}</StatusLabel>
        <StatusLabel mark="warn" tone="warn">
          {t('findings:severity-warning')}
        </StatusLabel>
        <StatusLabel mark="critical" tone="critical">
          {t('findings:severity-critical')}
        </StatusLabel>
        <UnknownValue why={t('guests:state-unknown')} />
        <Tag text="smart-home" />
      </div>
    </KitSection>
  )
}

export function MetricExamples() {
  const t = useT()
  return (
    <KitSection name="Readouts, Meter, Progress, Sparkline, KeyValues">
      <Readouts>
        <Readout label={t('overview:guests')} value="12" unit={t('overview:running')} />
        <Readout label={t('overview:memory')} value="97" unit="%" tone="critical" />
        <Readout label={t('overview:memory')} value={null}>
          <UnknownValue why={t('guests:state-unknown')} />
        </Readout>
      </Readouts>
      <MeterWithPercent fraction={0.42} mark={0.9} label={t('overview:memory')} />
      <MeterWithPercent fraction={0.93} tone="warn" mark={0.9} label={t('overview:memory')} />
      <MeterWithPercent fraction={0.99} tone="critical" mark={0.9} label={t('overview:memory')} />
      <MeterWithPercent fraction={null} label={t('overview:memory')} />
      <Progress fraction={0.6} label={t('asking')} />
      <Progress fraction={null} label={t('asking')} />
      <Sparkline values={[0.2, 0.3, 0.25, null, null, 0.6, 0.4]} label={t('guests:cpu')} />
      <KeyValues
        rows={[
          { label: t('overview:memory'), value: '8 GiB', raw: 'memory: 8192' },
          { label: t('overview:node'), value: 'alder', raw: 'node' },
        ]}
      />
    </KitSection>
  )
}

type Line = { name: string; node: string; load: number }
const lines: readonly Line[] = [
  { name: 'home-assistant', node: 'alder', load: 0.1 },
  { name: 'jellyfin', node: 'birch', load: 0.7 },
]

function Tick({ label }: { label: string }) {
  const [checked, setChecked] = useState(true)
  return <RowCheckbox label={label} checked={checked} onChange={setChecked} />
}

const columnsOf = (t: T): Column<Line>[] => [
  {
    id: 'pick',
    head: t('applications:selected'),
    width: '2rem',
    onPhone: 'actions',
    cell: ({ name }) => <Tick label={t('guests:select', { name })} />,
  },
  { id: 'name', head: t('guests:name'), sortBy: ({ name }) => name, cell: ({ name }) => name },
  { id: 'node', head: t('overview:node'), onPhone: 'beside', from: 'md', cell: ({ node }) => node },
  {
    id: 'load',
    head: t('guests:cpu'),
    onPhone: 'below',
    cell: ({ load, name }) => <MeterWithPercent fraction={load} label={name} />,
  },
]

export function TableExamples() {
  const t = useT()
  return (
    <KitSection name="DataTable, RowCheckbox, Loading, Empty">
      <DataTable label={t('guests:title')} columns={columnsOf(t)} rows={lines} keyOf={({ name }) => name} />
      <Loading />
      <EmptyState title={t('guests:none')}>{t('guests:noneWhy')}</EmptyState>
    </KitSection>
  )
}
