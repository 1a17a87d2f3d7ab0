import { findCauses } from '@steward/causes'
import type { TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'
import type { CopyPlan } from './readings.ts'

const maxQuoteLength = 300

/** Why a restore has failed. Only a cause that is known to lie elsewhere clears the backup. */
export function explainRestoreLog(
  log: readonly string[],
  { isAltered }: Pick<CopyPlan, 'isAltered'>,
): TranslatableMessage {
  const causes = findCauses({ type: 'qmrestore', log }).filter(({ definition }) => definition.rank !== 'inconclusive')
  const found = causes.find(({ definition }) => definition.blames === 'backup') ?? causes[0]
  const words = (found?.evidence ?? log.at(-1) ?? '–').slice(-maxQuoteLength)
  if (!found) return say('restore-test.unexplained', { words })
  const { blames } = found.definition
  if (blames === 'backup') return say('restore-test.damaged', { words })
  if (blames === 'key') return say('restore-test.no-key', { words })
  const needsPrivileges = blames === 'privileges' && isAltered
  return say(needsPrivileges ? 'restore-test.needs-privileges' : 'restore-test.not-restored', { words })
}
