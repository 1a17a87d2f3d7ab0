import type { FindingRow } from '@steward/contracts'
import { Link, useRouter } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useIsClusterAdmin, useSession } from '../../api/index.ts'
import { subjectNameOf, type Problem, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, ButtonLink, sanitizeInlineName } from '../../ui/index.ts'
import { KeySavedButton } from './KeySavedButton.tsx'
import { type ProblemFix, problemFixOf } from './problem-fixes.ts'

type Props = {
  problem: Pick<Problem, 'rows'>
  /** `link`: in a narrow column. */
  variant: 'plain' | 'primary' | 'link'
  /** Shown where there is nothing that the user can do from here. */
  otherwise: ReactNode
}

/** The fix button of a problem. It opens a plan, a form or a page, and never changes anything by itself. */
export function ProblemFixButton({ problem: { rows }, variant, otherwise }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const verb = useVerb(rows)
  const [row] = rows
  const administers = useIsClusterAdmin(cluster)
  // One key at a time: the others stay in the row until they are confirmed too.
  const key = rows.find((one) => one.fix === 'save-backup-key' && one.onPurpose === null && one.resolvedAt === null)
  if (key && administers) return <KeySavedButton key={key.id} row={key} variant={variant} />
  if (!verb || !row) return otherwise
  const label = t(verb.label)
  if ('link' in verb)
    return variant === 'link' ? (
      <Link {...verb.link} className="tap link-action">
        {label}
      </Link>
    ) : (
      <ButtonLink {...verb.link} variant={variant}>
        {label}
      </ButtonLink>
    )
  const title = `${label} ${sanitizeInlineName(subjectNameOf(row), 63)}`
  const props = { 'aria-label': title, onClick: () => confirmRun(cluster, verb.plan, title) }
  return variant === 'link' ? (
    <button type="button" className="tap link-action" {...props}>
      {label}
    </button>
  ) : (
    <Button variant={variant} {...props}>
      {label}
    </Button>
  )
}

/** A group of findings only has a fix button if it is the same for all of them. */
function useVerb(rows: readonly FindingRow[]): ProblemFix | null {
  const cluster = useClusterId()
  const router = useRouter()
  const offered = useOfferedRunbooks()
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const [first, second] = [rows[0], rows.at(-1)].map((row) =>
    row?.resolvedAt === null ? problemFixOf(row, cluster) : null,
  )
  if (!first || JSON.stringify(first) !== JSON.stringify(second)) return null
  const runbook = 'plan' in first ? first.plan.runbook : first.runbook
  if (runbook !== undefined) return isSignedIn && offered.has(runbook) ? first : null
  const isHere = 'link' in first && router.buildLocation(first.link).pathname === router.state.location.pathname
  return isHere ? null : first
}
