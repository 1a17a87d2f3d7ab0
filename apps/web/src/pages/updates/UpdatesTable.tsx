import type { NodeRow } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatAge } from '../../format/index.ts'
import { localeOf, type T, useT } from '../../messages/index.ts'
import { type Column, DataTable, RowCheckbox, sanitizeInlineName, Segmented, StatusLabel } from '../../ui/index.ts'
import { type GuestUpdateList, ScheduleLink, timelineOf } from '../guest-updates/index.ts'
import { totalMinutesOf } from './estimate.ts'
import { ManualInstallNote } from './ManualInstallNote.tsx'
import { Lane, Legend, tickMinutesFor, TimeAxis } from './Timeline.tsx'
import { guestRow, nodeRow, type UpdateRow } from './update-rows.tsx'
import { type NodeLine, useNodeLines } from './use-node-lines.ts'
import type { NodeSelection } from './use-node-selection.ts'
import type { Updates } from './use-updates.ts'

type Props = {
  nodes: readonly NodeRow[]
  found: Updates
  selection: NodeSelection
  guests: GuestUpdateList
  onSelectAll: (to: boolean) => void
}

const choices = ['migrate', 'shutdown'] as const

function selectColumn({ selection, guests, onSelectAll }: Props, t: T): Column<UpdateRow> {
  const selectable = { nodes: new Set(selection.selectable), guests: new Set(guests.selectable.map(String)) }
  const selected = { nodes: new Set(selection.selected), guests: new Set(guests.selected.map(({ guest }) => guest.id)) }
  const total = selectable.nodes.size + selectable.guests.size
  function selectAll(to: boolean) {
    selection.select(selection.selectable, to)
    guests.select(guests.selectable, to)
    onSelectAll(to)
  }
  return {
    id: 'pick',
    head: t('guests:selectAll'),
    headCell:
      total > 0 ? (
        <RowCheckbox
          label={t('guests:selectAll')}
          checked={selected.nodes.size + selected.guests.size === total}
          onChange={selectAll}
        />
      ) : (
        <span className="sr-only">{t('guests:selectAll')}</span>
      ),
    onPhone: 'actions',
    width: total > 0 ? '2rem' : '0',
    cell: ({ group, id, label }) =>
      selectable[group].has(id) && (
        <RowCheckbox
          label={t('guests:select', { name: sanitizeInlineName(label, 63) })}
          checked={selected[group].has(id)}
          onChange={(to) => (group === 'nodes' ? selection.select([id], to) : guests.select([Number(id)], to))}
        />
      ),
  }
}

/** `total`: the minutes that the update takes if it starts `now`, or 0 while that is not known. */
const valueColumns = (t: T, { now, total }: { now: number; total: number }): Column<UpdateRow>[] => [
  { id: 'name', head: t('updates:name'), width: '10rem', cell: ({ name }) => name },
  { id: 'system', head: t('guestUpdates:system'), width: '10.5rem', onPhone: 'below', cell: ({ system }) => system },
  { id: 'count', head: t('updates:packages'), width: '7rem', onPhone: 'below', cell: ({ count }) => count },
  {
    id: 'security',
    head: t('updates:securityFixes'),
    width: '9.5rem',
    onPhone: 'below',
    cell: ({ security }) => security,
  },
  { id: 'downtime', head: t('updates:downtime'), onPhone: 'below', cell: ({ downtime }) => downtime },
  {
    id: 'order',
    head: t('updates:order'),
    ...(total > 0 && { headCell: <TimeAxis from={now} tickMinutes={tickMinutesFor(total)} /> }),
    onPhone: 'never',
    from: 'lg',
    width: '26%',
    cell: ({ slot }) => total > 0 && <Lane slot={slot} tickMinutes={tickMinutesFor(total)} />,
  },
]

function GroupHead({ group, nodes, selection, guests }: Props & { group: string }) {
  const t = useT()
  const isNodes = group === 'nodes'
  const options = choices.map((value) => ({ value, label: t(`updates:guests-${value}`) }))
  return (
    <div className="flex flex-wrap items-baseline gap-x-2.5 gap-y-2 pt-2">
      <h2 className="font-semibold text-ink">{t(isNodes ? 'updates:nodes' : 'guestUpdates:guests')}</h2>
      <span className="me-auto text-ink-3">
        {isNodes ? nodes.length > 1 && t('updates:inOrder') : t('guestUpdates:how')}
      </span>
      {!isNodes && <ScheduleLink list={guests} />}
      {isNodes && nodes.length > 1 && (
        <Segmented
          label={t('updates:runningGuests')}
          value={selection.choice}
          options={options}
          onChange={selection.setChoice}
        />
      )}
    </div>
  )
}
const groupHeadFor = (props: Props) => (group: string) => <GroupHead {...props} group={group} />

const minutesOf = (lines: readonly NodeLine[]): number =>
  lines.reduce((sum, { estimate }) => sum + (estimate ? totalMinutesOf(estimate) : 0), 0)

/** Nodes and guests in the order of their update, on one time axis. */
export function UpdatesTable(props: Props) {
  const { nodes, found, selection, guests } = props
  const t = useT()
  const now = useNow()
  const context = { t, cluster: useClusterId() }
  const lines = useNodeLines(nodes, found, selection)
  const queued = lines.filter(({ node }) => selection.selected.includes(node.name))
  const timeline = timelineOf(guests.selected, guests.atOnce)
  const rows = [
    ...lines.map((line) =>
      nodeRow(line, queued.includes(line) ? minutesOf(queued.slice(0, queued.indexOf(line))) : undefined, context),
    ),
    ...guests.waiting.map((line) => {
      const startSec = timeline.startsAt.get(line.vmid)
      return guestRow(line, startSec === undefined ? undefined : minutesOf(queued) + startSec / 60, context)
    }),
  ]
  // The plans arrive one after another, and the sum of the first is not the total.
  const isEstimating = found.isLoading || queued.some(({ estimate, hasNoPlan }) => !estimate && !hasNoPlan)
  const total = isEstimating ? 0 : minutesOf(queued) + timeline.totalSec / 60
  const checkedAt = Math.min(...guests.waiting.flatMap(({ count }) => count?.at ?? []))
  const notes = [
    total > 0 && t('updates:takes', { minutes: Math.ceil(total) }),
    queued.length > 0 && t('updates:estimated'),
    checkedAt < Infinity && t('updates:guestsChecked', { age: formatAge(now - checkedAt, localeOf(t)) }),
  ].filter(Boolean)
  return (
    <div className="grid grid-cols-1 gap-3 pb-4">
      <DataTable
        label={t('updates:title')}
        rows={rows}
        keyOf={({ group, id }) => `${group} ${id}`}
        columns={[selectColumn(props, t), ...valueColumns(t, { now, total })]}
        groupOf={({ group }) => group}
        groupHead={groupHeadFor(props)}
        detailOf={({ note }) => note}
      />
      {found.missed.map(({ node, repository }) => (
        <StatusLabel key={node} mark="warn" tone="warn" wrap>
          {t('updates:notFetched', { node, repository })}
        </StatusLabel>
      ))}
      {new Set(lines.flatMap(({ after }) => after ?? [])).size > 1 && (
        <StatusLabel mark="warn" tone="warn" wrap>
          {t('updates:differ')}
        </StatusLabel>
      )}
      {notes.length > 0 && (
        <p className="flex flex-wrap items-center gap-x-4.5 border-t border-line pt-3 text-xs text-ink-3">
          <span className="me-auto">{notes.join(' · ')}</span>
          <Legend />
        </p>
      )}
      <ManualInstallNote nodes={lines.flatMap(({ node, count }) => (count ? node.name : []))} />
    </div>
  )
}
