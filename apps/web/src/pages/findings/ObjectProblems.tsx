import type { FindingRow } from '@steward/contracts'
import { Suspense } from 'react'
import { useNow } from '../../api/index.ts'
import { problemsOf, useFindings } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Loading, Section } from '../../ui/index.ts'
import { ProblemList } from './ProblemList.tsx'

/** The findings about one guest, node or storage, for its page. Includes those caused by another problem. */
export function ObjectProblems({ rows }: { rows: readonly FindingRow[] }) {
  const t = useT()
  const all = useFindings().rows
  const now = useNow()
  if (rows.length === 0) return null
  // Each finding is shown on its own here, as its cause may belong to another guest or node.
  const problems = problemsOf(
    rows.map((row) => (row.under === null ? row : { ...row, under: null })),
    now,
  )
  return (
    <Section label={t('findings:title')} bare>
      <Suspense fallback={<Loading rows={problems.length} />}>
        <ProblemList problems={problems} all={all} />
      </Suspense>
    </Section>
  )
}
