import type { QuorumStatus } from '@steward/contracts'
import { useT } from '../messages/index.ts'
import { cx, UntrustedText } from '../ui/index.ts'

const namedUpTo = 8

type Props = { quorum: QuorumStatus; large?: boolean; note?: (node: string) => string }

const variants = {
  here: 'bg-ink text-on-ink',
  gone: 'border-[1.5px] border-dashed border-critical text-critical',
  unknown: 'border-[1.5px] border-dashed border-line-control bg-hatch text-ink-2',
}
const variantOf = (present: boolean | null) => variants[present === null ? 'unknown' : present ? 'here' : 'gone']

/**
 * Draws one block per vote, with a bracket over the number needed for quorum. With many votes, names are omitted and
 * the count is emphasised.
 */
export function VotesDiagram({ quorum, large = false, note }: Props) {
  const t = useT()
  const { votes, needed, present, expected, qdevice } = quorum
  const label = t('overview:votesLabel', { present: present ?? '?', total: expected ?? '?', needed: needed ?? '?' })
  // Present votes come first, so that the bracket covers them: only their number counts.
  const sorted = votes.toSorted((a, b) => Number(b.present ?? false) - Number(a.present ?? false))
  const device = qdevice && {
    here: qdevice.state === 'Connected',
    times: qdevice.votes === 1 ? '' : ` ×${qdevice.votes}`,
  }
  if (votes.length > namedUpTo)
    return (
      <span className="flex max-w-66 flex-wrap gap-0.75" role="img" aria-label={label}>
        {sorted.map((vote) => (
          <span key={vote.node} className={cx('h-3.5 w-2.5 rounded-[1px]', variantOf(vote.present))} />
        ))}
        {device && <span className={cx('h-3.5 w-2.5 rounded-[1px]', variantOf(device.here))} />}
      </span>
    )
  const blocks = votes.length + (device ? 1 : 0)
  const block = cx(
    'grid place-items-center rounded-sm px-1 text-center font-medium',
    large ? 'h-14 text-sm leading-[1.3] sm:min-w-22' : 'h-8 text-xs sm:min-w-13',
  )
  return (
    <span
      className={cx(
        'inline-grid max-w-full gap-x-1.5 text-start max-sm:w-full',
        large || blocks > 3 ? 'max-sm:max-w-96' : 'max-sm:max-w-60',
      )}
      role="img"
      aria-label={label}
      style={{ gridTemplateColumns: `repeat(${blocks}, minmax(0, 1fr))` }}
    >
      {needed !== null && <Needed needed={needed} blocks={blocks} />}
      {sorted.map((vote) => (
        <span key={vote.node} className={cx(block, variantOf(vote.present))}>
          <span className="max-w-full truncate">
            <UntrustedText text={vote.node} max={24} />
            {vote.votes !== 1 && ` ×${vote.votes}`}
            {note && <small className="block text-xs font-normal">{note(vote.node)}</small>}
          </span>
        </span>
      ))}
      {device && (
        <span className={cx(block, variantOf(device.here))}>
          <span className="max-w-full truncate">QDevice{device.times}</span>
        </span>
      )}
    </span>
  )
}

/** The bracket over the needed votes, with their number beside it, or above it if it spans all blocks. */
function Needed({ needed, blocks }: { needed: number; blocks: number }) {
  const t = useT()
  const covers = Math.min(needed, blocks)
  const number = (
    <span className="text-2xs leading-none whitespace-nowrap text-ink-3">
      {t('overview:needed', { count: needed })}
    </span>
  )
  return (
    <>
      {covers === blocks && <span className="col-span-full mb-1 text-end leading-none">{number}</span>}
      <span className="mb-1.5 h-2 border border-b-0 border-ink-3" style={{ gridColumn: `1 / span ${covers}` }} />
      {covers < blocks && (
        <span className="relative -top-1 w-0 leading-none" style={{ gridColumn: `${covers + 1} / -1` }}>
          {number}
        </span>
      )}
    </>
  )
}
