import type { TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'
import type { CopyPlan } from './readings.ts'

/** Causes outside the backup. They also break the unpacking, so they are looked for first. */
const environment =
  /no space left|blk_pwrite|quota exceeded|out of space|not enough|read-only file system|permission denied|operation not permitted|not online|connection (?:refused|reset|timed out)|error trying to connect|no route to host|interrupted by signal|received interrupt|stale file handle|cannot allocate memory/i

/** What the decompressors, tar, vma and the Backup Server's client print for data that is not what was written. */
const damage =
  /checksum|corrupt|decoding error|premature end|unexpected (?:eof|end of)|truncated|unsupported format|unknown header|not in \w+ format|crc error|wrong (?:vma|magic|signature|digest)|short vma|vma.*(?:header|missing clusters)|does not look like a tar|skipping to next header|(?:missing|load|read) chunk|contains no configuration/i

/** Why a restore has failed. Only an error that is known to mean damage blames the backup. */
export function explainRestoreLog(
  log: readonly string[],
  { isAltered }: Pick<CopyPlan, 'isAltered'>,
): TranslatableMessage | null {
  const quote = (pattern: RegExp) => log.find((line) => pattern.test(line))?.slice(-300)
  const outside = quote(environment)
  if (outside !== undefined) {
    const needsPrivileges = isAltered && /cannot mknod|cannot change ownership/i.test(outside)
    return say(needsPrivileges ? 'restore-test.needs-privileges' : 'restore-test.not-restored', { words: outside })
  }
  const words = quote(damage)
  return words === undefined ? null : say('restore-test.damaged', { words })
}
