import { type RunCheck, uncheckedRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, CodeLine, cx, Icon, StatusIcon, UntrustedText } from '../../ui/index.ts'
import { bulkPlanSearch, toPlanSearch, type RunRequest } from '../run-request.ts'
import { CheckText } from './CheckText.tsx'
import { type CheckLine, groupChecks } from './group-checks.ts'
import { type PlanPlace, WaysOut } from './WaysOut.tsx'

const marks = { warning: 'warn', block: 'critical' } as const

type Props = {
  checks: readonly RunCheck[]
  /** In a bulk run: the guests that are included. */
  able?: ReadonlySet<string>
  small?: boolean
  /** Given for a plan that can still be changed, whose checks then offer their ways out. */
  place?: PlanPlace
}

/** A manual step has not failed: its command is shown below. */
function wordOf({ leftOut, level, command, overridden }: CheckLine) {
  if (leftOut && level !== 'warning') return 'run:leftOut'
  if (overridden) return 'run:level-overridden'
  return level === 'block' && command !== undefined ? 'run:level-hand' : (`run:level-${level}` as const)
}

/** The checks of a plan with their reasons, blocking ones first. */
export function Checks({ checks, able, small = false, place }: Props) {
  return (
    <ul className={cx('grid max-w-[74ch]', small ? 'gap-1 text-sm' : 'gap-2 text-base')}>
      {groupChecks(checks, able).map((line) => (
        <Check key={line.key} line={line} place={place} />
      ))}
    </ul>
  )
}

function Check({ line, place }: { line: CheckLine; place: PlanPlace | undefined }) {
  const t = useT()
  const { level, command, instead, of } = line
  const ways = place && of.length <= 1 ? (line.waysOut ?? []) : []
  const isOffered = ways.some((way) => 'runbook' in way && way.runbook === instead?.runbook)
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
        {place && <WaysOut ways={ways} place={place} />}
        {instead && !isOffered && <Instead runRequest={uncheckedRequest(instead)} of={of} />}
      </span>
    </li>
  )
}

const acts = new Map<
  string,
  | 'rescue'
  | 'stop'
  | 'put-back'
  | 'restore-beside'
  | 'remove-qdevice'
  | 'change-address'
  | 'discard-network'
  | 'eject'
  | 'add-firewall-rule'
  | 'disable-user'
  | 'delete'
  | 'clear-ha-error'
>([
  ['guest-restore', 'restore-beside'],
  ['user-edit', 'disable-user'],
  ['ha-clear-error', 'clear-ha-error'],
  ['guest-delete', 'delete'],
  ['firewall-rule-create', 'add-firewall-rule'],
  ['guest-fix', 'eject'],
  ['guest-rescue', 'rescue'],
  ['guest-power', 'stop'],
  ['network-put-back', 'put-back'],
  ['node-address', 'change-address'],
  ['network-discard', 'discard-network'],
  ['qdevice-remove', 'remove-qdevice'],
])

/** Offers an alternative run where this one is blocked. In a bulk run, it covers all guests that failed this check. */
function Instead({ runRequest, of }: { runRequest: RunRequest; of: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const act = acts.get(runRequest.runbook) ?? null
  if (act === null) return null
  return (
    <span className="block pt-1">
      <ButtonLink
        size="small"
        {...paths.planRun(
          cluster,
          of.length > 0 && (act === 'rescue' || act === 'stop')
            ? bulkPlanSearch(act, of.map(Number))
            : toPlanSearch(runRequest),
        )}
      >
        {t(`actions:${act}`)}
        <Icon name="arrow" size={14} />
      </ButtonLink>
    </span>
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
