import type { GuestAddress, GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ChangeEvent } from 'react'
import { useNow } from '../../api/index.ts'
import { GuestStateText, type OwnFindings, sayMemory, UpFor } from '../../facts/index.ts'
import { formatAge, formatPercent, percentFigure, sizeFigure } from '../../format/index.ts'
import { type T, useSpeech } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { GuestRowActions } from '../../actions/index.ts'
import { Badge, cleanText, type Column, FigureText, Icon, Quote, Tag } from '../../ui/index.ts'
import { FindingMark } from '../findings/index.ts'
import type { Grouping } from './arrange.ts'

const memoryOf = (guest: GuestRow) =>
  guest.memory === null || !guest.memoryMax ? null : guest.memory / guest.memoryMax

/** "?" is not known, "–" does not apply to a guest that is off. */
function Load({ guest, fraction }: { guest: GuestRow; fraction: number | null }) {
  if (guest.unknown === null && isOff(guest)) return <span className="text-ink-3">–</span>
  return <FigureText figure={fraction === null ? null : percentFigure(fraction)} />
}

const isOff = (guest: GuestRow) => guest.state === 'stopped' || guest.state === 'suspended' || guest.template

/** The rows are already in order; this only makes the heading clickable. */
const sorted = () => null

export type Picking = {
  selected: ReadonlySet<string>
  onPick: (id: string, range: boolean) => void
  allSelected: boolean
  onAll: () => void
}

const shiftHeld = ({ nativeEvent }: ChangeEvent): boolean =>
  (nativeEvent instanceof MouseEvent || nativeEvent instanceof KeyboardEvent) && nativeEvent.shiftKey

/** The elements that the arrow keys move between. */
export const nameLinks = 'tbody td > a:not([data-apart])'
export const pickInputs = 'tbody input[type="checkbox"]'

const pickLook =
  'grid min-h-4 cursor-pointer place-items-center justify-start *:size-4 *:accent-accent max-sm:h-full *:max-sm:size-5.5'

/** A tick in front of each guest. Shift takes everything between. */
export function pickColumn(t: T, { selected, onPick, allSelected, onAll }: Picking): Column<GuestRow> {
  return {
    id: 'pick',
    head: t('guests:selectAll'),
    headCell: (
      <label className={pickLook}>
        <input type="checkbox" aria-label={t('guests:selectAll')} checked={allSelected} onChange={onAll} />
      </label>
    ),
    onPhone: 'pick',
    width: '2rem',
    cell: ({ id, name }) => (
      <label className={pickLook}>
        <input
          type="checkbox"
          aria-label={t('guests:select', { name: cleanText(name ?? id, 63).plain })}
          checked={selected.has(id)}
          onChange={(event) => onPick(id, shiftHeld(event))}
        />
      </label>
    ),
  }
}

/** Frequent actions, without leaving the list. */
export const actsColumn = (t: T): Column<GuestRow> => ({
  id: 'acts',
  head: t('guests:acts'),
  onPhone: 'never',
  align: 'end',
  width: '11rem',
  cell: (guest) => <GuestRowActions guest={guest} />,
})

type Around = { t: T; cluster: string; grouping: Grouping; findings: OwnFindings }

export function guestColumns({ t, cluster, grouping, findings }: Around): Column<GuestRow>[] {
  const place: Column<GuestRow> =
    grouping === 'node'
      ? {
          id: 'pool',
          from: 'lg',
          head: t('guests:pool'),
          onPhone: 'never',
          sortBy: sorted,
          cell: ({ pool }) => (pool === null ? null : <Quote text={pool} max={40} />),
        }
      : {
          id: 'node',
          from: 'lg',
          head: t('overview:node'),
          onPhone: 'never',
          sortBy: sorted,
          cell: ({ node }) => <Quote text={node} max={63} />,
        }
  return [
    {
      id: 'name',
      head: t('guests:name'),
      width: '16rem',
      sortBy: sorted,
      cell: (guest) => (
        <>
          <Link
            {...paths.guest(cluster, guest.id)}
            className="inline-block max-w-88 truncate align-middle max-sm:max-w-[calc(100%-1.75rem)]"
            preload={false}
          >
            <Quote text={guest.name ?? guest.id} max={63} />
          </Link>
          {guest.runsSteward && (
            <span className="ms-2 align-middle" title={t('guests:stewardWhy')}>
              <Badge kind="ok">{t('guests:steward')}</Badge>
            </span>
          )}
          <FindingMark rows={findings.guest(guest)} />
        </>
      ),
    },
    {
      id: 'id',
      head: t('guests:id'),
      onPhone: 'beside',
      width: '5.5rem',
      sortBy: sorted,
      cell: ({ id, kind }) => (
        <span className="text-ink-2">
          <span className="text-ink-3">{t(kind === 'qemu' ? 'guests:vm' : 'guests:ct')}</span> {id}
        </span>
      ),
    },
    {
      id: 'state',
      head: t('overview:state'),
      onPhone: 'below',
      width: '17rem',
      sortBy: sorted,
      cell: (guest) => <StateCell guest={guest} t={t} inNode={grouping === 'node'} />,
    },
    place,
    {
      id: 'address',
      from: 'lg',
      head: t('guests:address'),
      onPhone: 'never',
      sortBy: sorted,
      cell: ({ address }) => address && <Address {...address} t={t} />,
    },
    {
      id: 'tags',
      from: 'lg',
      head: t('guests:tags'),
      onPhone: 'never',
      sortBy: sorted,
      cell: ({ tags }) => <Tags tags={tags} />,
    },
    {
      id: 'cpu',
      head: t('guests:cpu'),
      onPhone: 'never',
      align: 'end',
      sortBy: sorted,
      cell: (guest) => <Load guest={guest} fraction={guest.cpu} />,
    },
    {
      id: 'memory',
      head: t('overview:memory'),
      onPhone: 'never',
      align: 'end',
      sortBy: sorted,
      cell: (guest) => {
        const fraction = memoryOf(guest)
        return fraction !== null && fraction > 1 ? sayMemory(fraction, t) : <Load guest={guest} fraction={fraction} />
      },
    },
    {
      id: 'disk',
      from: 'lg',
      head: t('guests:disk'),
      onPhone: 'never',
      align: 'end',
      sortBy: sorted,
      // PVE says 0 for a guest without a boot disk.
      cell: ({ diskMax }) =>
        diskMax === 0 ? (
          <span className="text-ink-3">–</span>
        ) : (
          <FigureText figure={diskMax === null ? null : sizeFigure(diskMax)} />
        ),
    },
    {
      id: 'up',
      from: 'lg',
      head: t('overview:upFor'),
      onPhone: 'never',
      align: 'end',
      sortBy: sorted,
      cell: (guest) =>
        guest.unknown === null && isOff(guest) ? (
          <span className="text-ink-3">–</span>
        ) : (
          <UpFor since={guest.startedAt} />
        ),
    },
  ]
}

/** An address from the guest agent may be old, so its age is shown beside it. */
function Address({ text, toldAt, t }: GuestAddress & { t: T }) {
  const { locale } = useSpeech()
  const now = useNow()
  return (
    <span className="font-mono text-xs whitespace-nowrap" title={toldAt === null ? undefined : t('guests:addressTold')}>
      <Quote text={text} max={39} />
      {toldAt !== null && <span className="font-sans text-ink-3"> {formatAge(now - toldAt, locale)}</span>}
    </span>
  )
}

const tagsShown = 3

function Tags({ tags }: { tags: readonly string[] }) {
  return (
    <span className="flex gap-1 whitespace-nowrap">
      {tags.slice(0, tagsShown).map((tag) => (
        <Tag key={tag} text={tag} />
      ))}
      {tags.length > tagsShown && <span className="text-ink-3 text-xs"> +{tags.length - tagsShown}</span>}
    </span>
  )
}

/** On a phone the second line also carries the load, in words, because the heads are gone. */
function StateCell({ guest, t, inNode }: { guest: GuestRow; t: T; inNode: boolean }) {
  const knowsLoad = guest.unknown === null && !isOff(guest) && guest.cpu !== null
  return (
    <span className="flex items-center gap-x-3.5 gap-y-1.5 max-sm:flex-wrap">
      {/* The reason why a node's guests are unknown is shown once, at the head of the group. */}
      <span className="min-w-0 sm:max-w-60 sm:truncate">
        <GuestStateText guest={guest} withReason={!(inNode && guest.unknown !== null)} />
      </span>
      {guest.lock !== null && <Icon name="lock" size={12} />}
      {knowsLoad && guest.cpu !== null && (
        <span className="sm:hidden text-ink-3">
          {t('overview:cellLoad', {
            cpu: formatPercent(guest.cpu),
            memory: sayMemory(memoryOf(guest), t),
          })}
        </span>
      )}
    </span>
  )
}
