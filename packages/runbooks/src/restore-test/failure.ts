import type { TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'
import type { CopyPlan } from './readings.ts'

/** Causes outside the backup. They also break the unpacking, so they are looked for first. */
const environment =
  /no space left|blk_pwrite|quota exceeded|out of space|not enough|read-only file system|permission denied|operation not permitted|not online|connection (?:refused|reset|timed out)|error trying to connect|no route to host|interrupted by signal|received interrupt|stale file handle|cannot allocate memory|permission check failed|only root can|no sdn vnet|can't lock file|cfs-lock|no quorum|insufficient free/i

/** What the decompressors, tar, vma and the Backup Server's client print for data that is not what was written. */
const damage =
  /checksum|corrupt|decoding error|premature end|unexpected (?:eof|end of)|truncated|unsupported format|unknown header|not in \w+ format|crc error|wrong (?:vma|magic|signature|digest)|short vma|vma.*(?:header|missing clusters)|does not look like a tar|skipping to next header|(?:missing|load|read) chunk|blob too small|(?:wrong|unexpected) (?:chunk )?(?:size|length)|contains no configuration/i

/** The copy's empty disks are made before any data is read from the backup. */
const diskNotCreated =
  /command '[^']*\bmkfs\b.*failed|unable to create image|lvcreate .*error|zfs error: cannot create/i

const lostKey = /missing key|wrong key/i

/** LVM warns of "running out of space" in every restore to an overcommitted pool. mkfs only warns of a full one. */
const warning = /^\s*WARN(?:ING)?:(?!.*(?:no space left on device|quota exceeded))/i

/** The Backup Server cannot read its own chunk, whatever reason it gives. */
const unreadableChunk = /reading file .*\.chunks.* failed/i

/** Why a restore has failed. Only a cause that is known to lie elsewhere clears the backup. */
export function explainRestoreLog(
  log: readonly string[],
  { isAltered }: Pick<CopyPlan, 'isAltered'>,
): TranslatableMessage {
  const lines = log.filter((line) => !warning.test(line))
  const quote = (pattern: RegExp) => lines.find((line) => pattern.test(line))?.slice(-300)
  const chunk = quote(unreadableChunk)
  if (chunk !== undefined) return say('restore-test.damaged', { words: chunk })
  const outside = quote(environment) ?? quote(diskNotCreated)
  if (outside !== undefined) {
    const needsPrivileges = isAltered && /cannot mknod|cannot change ownership/i.test(outside)
    return say(needsPrivileges ? 'restore-test.needs-privileges' : 'restore-test.not-restored', { words: outside })
  }
  const key = quote(lostKey)
  if (key !== undefined) return say('restore-test.no-key', { words: key })
  const words = quote(damage)
  if (words !== undefined) return say('restore-test.damaged', { words })
  return say('restore-test.unexplained', { words: lines.at(-1)?.slice(-300) ?? '–' })
}
