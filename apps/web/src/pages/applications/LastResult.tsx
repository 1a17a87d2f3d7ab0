import type { ApplicationUpdateResult } from '@steward/contracts'
import { WithRunStrings } from '../../ui/index.ts'
import { isNoteworthy, ResultLabel } from '../guest-updates/index.ts'

export const needsAttention = (result: ApplicationUpdateResult): boolean => !result.isKept && isNoteworthy(result)

/** How an update has ended, with a link to its result. */
export const LastResult = ({ result, isPast = false }: { result: ApplicationUpdateResult; isPast?: boolean }) => (
  <WithRunStrings>
    <ResultLabel result={result} isPast={isPast || result.isKept} />
  </WithRunStrings>
)
