import type { RestoreTestRow } from '@steward/contracts'

/** Whether the test has reached a verdict on the backup. */
export const isConclusive = ({ result }: Pick<RestoreTestRow, 'result'>): boolean =>
  result !== 'skipped' && result !== 'unchecked'

/**
 * The last verdict on the newest tested archive among one guest's `tests`, which are newest first. A failure of an
 * older archive only counts while it is the last verdict of all.
 */
export function decidingTest(tests: readonly RestoreTestRow[]): RestoreTestRow | undefined {
  const verdicts = tests.filter(isConclusive)
  const [ofNewest] = verdicts.toSorted((a, b) => (b.backupAt ?? 0) - (a.backupAt ?? 0))
  return ofNewest?.result === 'failed' ? ofNewest : verdicts[0]
}
