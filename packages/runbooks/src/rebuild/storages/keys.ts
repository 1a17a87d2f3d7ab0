import { getOwnProperty, lacksKey, shortFingerprint, unknownFingerprint } from '@steward/pve-format'
import { listChecks, warn } from '../../define-runbook.ts'
import type { StorageConfigNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { StoredCheck } from '../context.ts'
import type { RebuildInput } from '../input.ts'

/** `newKey` is the fingerprint of the entered key, if it is the one that the storage needs. */
type KeyPlan = { needsKey: boolean; newKey: string | null; checks: StoredCheck[] }

/** PVE accepts any key, and only fails when it opens a backup (pve-storage: PBSPlugin.pm, on_add_hook). */
export function planKey(
  { keys }: RebuildInput,
  former: StorageConfigNow,
  defined: StorageConfigNow | undefined,
): KeyPlan {
  if (!former.key || !lacksKey(former.key, defined?.key)) return { needsKey: false, newKey: null, checks: [] }
  const [id, storage, key] = [`key-${former.id}`, former.id, shortFingerprint(former.key)]
  const entered = getOwnProperty(keys, storage)
  if (!entered)
    return {
      needsKey: true,
      newKey: null,
      checks: listChecks(defined && warn(id, say('rebuild.key-missing', { storage, key }))),
    }
  if (entered.isUnusable)
    return { needsKey: true, newKey: null, checks: [warn(id, say('storage-add.key-unusable', { storage }))] }
  const { fingerprint: given = unknownFingerprint } = entered
  if (lacksKey(key, given))
    return { needsKey: true, newKey: null, checks: [warn(id, say('rebuild.key-wrong', { storage, key, given }))] }
  const replaced = defined?.key && warn(id, say('storage-remove.key', { storage, key: shortFingerprint(defined.key) }))
  return { needsKey: true, newKey: key, checks: listChecks(replaced) }
}
