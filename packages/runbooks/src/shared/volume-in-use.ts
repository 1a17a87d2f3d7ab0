import type { TranslatableMessage } from '@steward/contracts'
import { say } from '../say.ts'

/** Why a file or a disk cannot be deleted; null if no guest's configuration contains it. */
export const volumeInUseMessage = (users: readonly number[]): TranslatableMessage | null =>
  users.length === 0 ? null : say('storage.in-use', { count: users.length, vmids: users.join(', ') })
