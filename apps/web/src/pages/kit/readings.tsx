import { type T, useT } from '../../messages/index.ts'
import {
  Badge,
  type Column,
  DataTable,
  Empty,
  KeyValues,
  Level,
  Loading,
  MeterPair,
  Progress,
  Readout,
  Readouts,
  Sparkline,
  State,
  Tag,
  Unknown,
} from '../../ui/index.ts'
import { KitSection, row } from './KitSection.tsx'

export function States() {
  const t = useT()
  return (
    <KitSection name="Level, Badge, State, Tag">
      <Level worst="fine" />
      <Level worst="warn" />
      <Level worst="critical" />
      <Level worst="unknown" />
      <div className={row}>
        {(['critical', 'warn', 'notice', 'ok', 'unknown', 'frozen', 'live'] as const).map((kind) => (
          <Badge key={kind} kind={kind}>
            {kind}
          </Badge>
        ))}
      </div>
      <div className={row}>
        <State mark="run">{t('guests:state-running')}</State>
        <State mark="stop">{t('guests:state-stopped')}</State>
        <State mark="busy">{t('guests:state-busy')}</State>
        <State mark="warn" tone="warn">
          {t('findings:severity-warning')}
        </State>
        <State mark="critical" tone="critical">
          {t('findings:severity-critical')}
        </State>
        <Unknown why={t('guests:state-unknown')} />
        <Tag text="smart-home" />
      </div>
    </KitSection>
  )
}

export function Figures() {
  const t = useT()
  return (
    <KitSection name="Readouts, Meter, Progress, Sparkline, KeyValues">
      <Readouts>
        <Readout label={t('overview:guests')} value="12" unit={t('overview:running')} />
        <Readout label={t('overview:memory')} value="97" unit="%" tone="critical" />
        <Readout label={t('overview:memory')} value={null}>
          <Unknown why={t('guests:state-unknown')} />
        </Readout>
      </Readouts>
      <MeterPair fraction={0.42} mark={0.9} label={t('overview:memory')} />
      <MeterPair fraction={0.93} tone="warn" mark={0.9} label={t('overview:memory')} />
      <MeterPair fraction={0.99} tone="critical" mark={0.9} label={t('overview:memory')} />
      <MeterPair fraction={null} label={t('overview:memory')} />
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

const columnsOf = (t: T): Column<Line>[] => [
  { id: 'name', head: t('guests:name'), sortBy: ({ name }) => name, cell: ({ name }) => name },
  { id: 'node', head: t('overview:node'), onPhone: 'beside', from: 'md', cell: ({ node }) => node },
  {
    id: 'load',
    head: t('guests:cpu'),
    onPhone: 'below',
    cell: ({ load, name }) => <MeterPair fraction={load} label={name} />,
  },
]

export function Tables() {
  const t = useT()
  return (
    <KitSection name="DataTable, Loading, Empty">
      <DataTable label={t('guests:title')} columns={columnsOf(t)} rows={lines} keyOf={({ name }) => name} />
      <Loading />
      <Empty title={t('guests:none')}>{t('guests:noneWhy')}</Empty>
    </KitSection>
  )
}
