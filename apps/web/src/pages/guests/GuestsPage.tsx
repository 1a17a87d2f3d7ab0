import type { GuestRow, NodeRow } from '@steward/contracts'
import { type KeyboardEvent, useMemo } from 'react'
import { countGuests, FactsFrame, useClusterId, useNodes, useOwnFindings } from '../../facts/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, ButtonLink, DataTable, Empty, PageHead, RunTexts, Sums } from '../../ui/index.ts'
import { useOffered } from '../../runs/index.ts'
import { BulkBar, CreateMenu } from '../../actions/index.ts'
import { useSession } from '../../api/index.ts'
import { groupOf } from './arrange.ts'
import { GroupHead, type GroupHeadProps } from './GroupHead.tsx'
import { actsColumn, guestColumns, nameLinks, pickColumn, pickInputs } from './guest-columns.tsx'
import { GuestSearch } from './GuestSearch.tsx'
import { savePointGuests } from './save-point-guests.ts'
import { type GuestView, useGuestView } from './use-guest-view.ts'
import { type Picks, usePicks } from './use-picks.ts'
import { formatCount } from '../../format/index.ts'

function SavePointLink({ shown, picked }: { shown: readonly GuestRow[]; picked: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const chosen = savePointGuests(shown, picked)
  return (
    <ButtonLink icon="clock" {...paths.askRun(cluster, { runbook: 'save-point', ...chosen })}>
      {t('guests:savePoint')}
    </ButtonLink>
  )
}

export function GuestsPage() {
  const t = useT()
  const view = useGuestView()
  const nodes = useNodes()
  const { facts, rows } = view
  const picks = usePicks(view)
  const offered = useOffered()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const canPick = offered.has('guest-power') && signedIn
  const isEmpty = facts.rows.length === 0
  return (
    <>
      <PageHead
        title={t('guests:title')}
        lead={<GuestSums all={facts.rows} shown={rows} view={view} />}
        aside={
          signedIn && (offered.has('save-point') || offered.has('vm-create')) ? (
            <span className="inline-flex flex-wrap gap-2">
              {offered.has('save-point') && !isEmpty && <SavePointLink shown={rows} picked={picks.chosen} />}
              {offered.has('vm-create') && <CreateMenu look="primary" />}
            </span>
          ) : undefined
        }
      />
      <FactsFrame facts={facts}>
        {isEmpty ? (
          <Empty title={t('guests:none')}>{t('guests:noneWhy')}</Empty>
        ) : (
          <>
            <GuestSearch view={view} />
            {canPick && (
              <div className="mb-3 sm:hidden">
                <Button onClick={() => picks.setSelecting(!picks.selecting)} aria-pressed={picks.selecting}>
                  {t(picks.selecting ? 'guests:selectEnd' : 'guests:selectSome')}
                </Button>
              </div>
            )}
            {rows.length === 0 ? (
              <Empty title={t('guests:noneFits')} action={<Button onClick={view.clear}>{t('guests:clear')}</Button>} />
            ) : (
              // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- arrow keys among the links of the table
              <div
                // The bar at the foot must not hide the last of them.
                className={picks.selecting && picks.chosen.length > 0 ? 'max-sm:pb-30' : undefined}
                onKeyDown={walkRows}
              >
                <GuestTable view={view} nodes={nodes.rows} picks={canPick ? picks : null} />
              </div>
            )}
            {picks.chosen.length > 0 && (
              <RunTexts>
                <BulkBar chosen={picks.chosen} hidden={picks.hidden} onClear={picks.clear} />
              </RunTexts>
            )}
          </>
        )}
      </FactsFrame>
    </>
  )
}

type TableProps = { view: GuestView; nodes: readonly NodeRow[]; picks: Picks | null }

function GuestTable({ view, nodes, picks }: TableProps) {
  const t = useT()
  const cluster = useClusterId()
  const { rows, grouping } = view
  const findings = useOwnFindings()
  const plain = useMemo(() => guestColumns({ t, cluster, grouping, findings }), [t, cluster, grouping, findings])
  const picking = picks?.picking
  const columns = useMemo(
    () => (picking ? [pickColumn(t, picking), ...plain, actsColumn(t)] : plain),
    [t, plain, picking],
  )
  const grouped = useMemo(() => {
    if (grouping === 'none') return {}
    const byName = new Map(nodes.map((node) => [node.name, node]))
    return {
      groupOf: (guest: GuestRow) => groupOf(guest, grouping),
      groupHead: (group: string, members: readonly GuestRow[]) =>
        groupHead({ group, members, grouping, node: byName.get(group) }),
    }
  }, [grouping, nodes])
  return (
    <DataTable<GuestRow>
      label={t('guests:title')}
      dense
      arranged
      columns={columns}
      rows={rows}
      keyOf={(guest) => guest.id}
      sort={view.sort}
      onSort={view.setSort}
      isOld={({ unknown }) => unknown !== null}
      isPicked={({ id }) => picking?.selected.has(id) ?? false}
      picking={picks?.selecting ?? false}
      {...grouped}
    />
  )
}

const groupHead = (props: GroupHeadProps) => <GroupHead {...props} />

/** Arrow keys go from one guest to the next, or from one tick to the next; Enter and Space are the element's own. */
function walkRows(event: KeyboardEvent<HTMLDivElement>) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (step === undefined) return
  const among = document.activeElement instanceof HTMLInputElement ? pickInputs : nameLinks
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(among)]
  const at = stops.findIndex((stop) => stop === document.activeElement)
  const next = at < 0 ? undefined : stops[at + step]
  if (!next) return
  event.preventDefault()
  next.focus()
  if (event.shiftKey && next instanceof HTMLInputElement && !next.checked) next.click()
}

const shownStates = ['trouble', 'running', 'unknown', 'stopped', 'paused', 'off', 'templates'] as const

/** How many are shown, and of which states; each is the way to only those. */
function GuestSums({ all, shown, view }: { all: readonly GuestRow[]; shown: readonly GuestRow[]; view: GuestView }) {
  const t = useT()
  const counts = useMemo(() => countGuests(shown), [shown])
  if (all.length === 0) return null
  return (
    <Sums
      shown={t(shown.length === all.length ? 'guests:shownAll' : 'guests:shownOf', {
        shown: formatCount(shown.length),
        all: formatCount(all.length),
      })}
      sums={shownStates.map((bucket) => ({
        key: bucket,
        count: counts[bucket],
        words: t(`overview:n-${bucket}`, { count: counts[bucket] }),
        tone: bucket === 'trouble' ? 'critical' : bucket === 'unknown' ? 'unknown' : 'plain',
        onPick: () => view.setValues('state', [bucket]),
      }))}
    />
  )
}
