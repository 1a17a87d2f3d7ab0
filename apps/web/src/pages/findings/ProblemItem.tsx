import type { FindingRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import { badgeKindBySeverity, type Problem, problemTitleOf, problemLeadOf, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Badge, Button, ButtonLink, HeadlineClauses, WithHelpStrings, Loading } from '../../ui/index.ts'
import { FindingFrame } from './FindingFrame.tsx'
import { MarkSeenButton } from './MarkSeenButton.tsx'
import { NetworkApplied } from './network-change/NetworkApplied.tsx'
import { ProblemAge } from './ProblemAge.tsx'
import { ProblemFixButton } from './ProblemFixButton.tsx'
import { ProblemMenu } from './ProblemMenu.tsx'
import { useNamedProblem } from './use-guest-names.ts'
import { unreachableNodeOf } from './network-change/use-network-change.ts'

const loadDetails = () => import('./details/FindingDetails.tsx')
const FindingDetails = lazy(async () => ({ default: (await loadDetails()).FindingDetails }))

type Props = {
  problem: Problem
  all: readonly FindingRow[]
  /** The id of the finding that the URL names. */
  marked?: string | undefined
}

/** A link to a consequence opens its cause, which lists it. */
const leadsTo = (row: FindingRow, all: readonly FindingRow[], marked: string | undefined): boolean =>
  marked !== undefined && (row.id === marked || all.some(({ id, under }) => id === marked && under === row.id))

/** Waits a frame, because the router scrolls a new page to its top after rendering it. */
const intoView = (element: HTMLElement | null): void =>
  void requestAnimationFrame(() => element?.scrollIntoView({ block: 'center' }))

/** One row. Its title opens the details, or for several guests or nodes a row for each. */
export function ProblemItem({ problem, all, marked }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const named = useNamedProblem(problem)
  const { rows, severity, state } = problem
  const isMarked = rows.some((row) => leadsTo(row, all, marked))
  const [open, setOpen] = useState(isMarked)
  const [first] = rows
  if (!first) return null
  const isSingle = rows.length === 1
  const goneNode = isSingle ? unreachableNodeOf(first) : null
  const page = isSingle && first.explanation ? paths.finding(cluster, first.id) : null
  const title = <HeadlineClauses text={problemTitleOf(t, named)} />
  const opener = { 'aria-expanded': open, onClick: () => setOpen(!open), onPointerEnter: () => void loadDetails() }
  const otherwise = isSingle
    ? t(state === 'resolved' ? 'findings:show' : 'findings:next')
    : t('findings:showAll', { count: rows.length })
  return (
    <>
      <FindingFrame
        {...(isMarked && isSingle && { marked: true, ref: intoView })}
        flag={
          <Badge kind={state === 'resolved' ? 'ok' : badgeKindBySeverity[severity]}>
            {t(`findings:severity-${severity}`)}
          </Badge>
        }
        since={<ProblemAge row={first} />}
        title={
          page ? (
            <Link {...page} className="tap link-quiet">
              {title}
            </Link>
          ) : (
            <button type="button" className="tap link-quiet cursor-pointer text-start" {...opener}>
              {title}
            </button>
          )
        }
        detail={problemLeadOf(t, problem)}
        essential={open}
        action={
          <ProblemFixButton
            problem={problem}
            variant="plain"
            otherwise={page ? <ButtonLink {...page}>{otherwise}</ButtonLink> : <Button {...opener}>{otherwise}</Button>}
          />
        }
        menu={state === 'resolved' ? undefined : <ProblemMenu problem={named} />}
      >
        {open && !isSingle && state !== 'resolved' && <MarkSeenButton rows={rows} />}
        {goneNode !== null && <NetworkApplied node={goneNode} />}
        {open && isSingle && (
          <WithHelpStrings rows={4}>
            <Suspense fallback={<Loading rows={4} />}>
              <FindingDetails row={first} all={all} />
            </Suspense>
          </WithHelpStrings>
        )}
      </FindingFrame>
      {open && !isSingle && (
        <div className="border-s border-line ps-6 max-sm:ps-3">
          {rows.map((row) => (
            <ProblemItem key={row.id} problem={{ ...problem, id: row.id, rows: [row] }} all={all} marked={marked} />
          ))}
        </div>
      )}
    </>
  )
}
