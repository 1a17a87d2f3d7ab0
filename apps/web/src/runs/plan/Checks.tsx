import type { RunCheck } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { CodeLine, cx, Icon, StatusIcon, UntrustedText } from '../../ui/index.ts'
import { CheckText } from './CheckText.tsx'
import { type CheckLine, groupChecks } from './group-checks.ts'
import { type PlanPlace, WaysOut } from './WaysOut.tsx'

const marks = { warning: 'warn', block: 'critical' } as const

const besideFields: PlanPlace = { isPage: true, onEdit: null }

type Props = {
  checks: readonly RunCheck[]
  /** In a bulk run: the guests that are included. */
  able?: ReadonlySet<string>
  small?: boolean
  /** null for the checks of a run that has started, which offer no ways out. */
  place?: PlanPlace | null
}

/** A manual step has not failed: its command is shown below. */
function wordOf({ leftOut, level, command, overridden, waysOut }: CheckLine) {
  if (leftOut && (level !== 'warning' || waysOut)) return 'run:leftOut'
  if (overridden) return 'run:level-overridden'
  return level === 'block' && command !== undefined ? 'run:level-hand' : (`run:level-${level}` as const)
}

/** The checks of a plan with their reasons, blocking ones first. */
export function Checks({ checks, able, small = false, place = besideFields }: Props) {
  return (
    <ul className={cx('grid max-w-[74ch]', small ? 'gap-1 text-sm' : 'gap-2 text-base')}>
      {groupChecks(checks, able).map((line) => (
        <Check key={line.key} line={line} place={place} />
      ))}
    </ul>
  )
}

function Check({ line, place }: { line: CheckLine; place: PlanPlace | null }) {
  const t = useT()
  const { level, command, of, waysOut = [] } = line
  return (
    <li
      className={cx(
        'grid grid-cols-[1rem_minmax(0,1fr)] gap-2 wrap-anywhere *:[svg]:mt-[0.3em]',
        level === 'ok' && 'text-ink-2',
      )}
    >
      {level !== 'ok' ? (
        <StatusIcon name={marks[level]} />
      ) : line.unchecked ? (
        <StatusIcon name="unknown" />
      ) : (
        <Icon name="check" size={14} />
      )}
      <span>
        {level !== 'ok' && <b className="font-medium">{t(wordOf(line))} · </b>}
        <CheckText check={line} />
        {of.length > 0 && <SaidOf ids={of} />}
        {command !== undefined && <CodeLine command={command} />}
        {place && <WaysOut ways={waysOut} place={{ ...place, vmid: of[0] }} />}
      </span>
    </li>
  )
}

const maxShown = 8

/** The guests that a check line applies to. */
function SaidOf({ ids }: { ids: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const guests = useGuests().rows
  const [all, setAll] = useState(false)
  const names = new Map(guests.map(({ id, name }) => [id, name]))
  const shown = all ? ids : ids.slice(0, maxShown)
  return (
    <span className="flex flex-wrap gap-x-3 gap-y-0.5 text-sm">
      {shown.map((id) => (
        <Link key={id} {...paths.guest(cluster, id)} className="link">
          <UntrustedText text={names.get(id) ?? id} max={63} />
        </Link>
      ))}
      {shown.length < ids.length && (
        <button type="button" className="link" onClick={() => setAll(true)}>
          {t('run:more', { count: ids.length - shown.length })}
        </button>
      )}
    </span>
  )
}
