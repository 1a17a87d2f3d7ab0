import type { TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'

/** Without quorum, /etc/pve is read-only. */
export const noQuorum = /no quorum|'\/etc\/pve\/[^']+' - Permission denied/i

/** Error messages of PVE and QEMU that any task can produce, each with an explanation of how to fix it. */
const known: readonly (readonly [RegExp, (found: RegExpExecArray) => TranslatableMessage])[] = [
  [
    /(?:cfs-lock 'storage-|\/pve-storage-)([^']+)' (?:error: got lock request timeout|- got timeout)/,
    ([, storage = '']) => say('engine.storage-busy', { storage }),
  ],
  [/cfs-lock 'file-corosync_conf' error: got lock request timeout/, () => say('engine.corosync-busy')],
  [/can't lock file/, () => say('engine.lock-file')],
  [/KVM virtualisation configured, but not available|failed to initialize kvm/i, () => say('engine.no-kvm')],
  [/cannot set up guest memory|Cannot allocate memory/i, () => say('engine.no-memory')],
  [
    /No space left on device|out of data space|insufficient free space|Disk quota exceeded/i,
    () => say('engine.no-space'),
  ],
  [/storage '([^']+)' is not online/, ([, storage = '']) => say('engine.storage-offline', { storage })],
  [/storage '([^']+)' does not exist/, ([, storage = '']) => say('engine.no-storage', { storage })],
  [/bridge '([^']+)' does not exist/, ([, bridge = '']) => say('engine.no-bridge', { bridge })],
  [
    /(?:stat for '|Device |directory ')(\/[^']+?)'? (?:failed - No such file|does not exist)/,
    ([, path = '']) => say('engine.no-path', { path }),
  ],
  [/no such (?:serial|parallel) device/, () => say('engine.no-port')],
  [noQuorum, () => say('engine.no-quorum')],
]

/**
 * Why PVE failed: a plain explanation if its message is known, otherwise the message itself, or a general sentence if
 * there is none.
 */
export function explainPveError(
  words: string,
  otherwise: 'engine.task-failed' | 'engine.refused',
): TranslatableMessage {
  for (const [pattern, sentence] of known) {
    const found = pattern.exec(words)
    if (found) return sentence(found)
  }
  const own = words.trim()
  return own === '' ? say(otherwise) : say(`${otherwise}-words`, { words: own })
}
