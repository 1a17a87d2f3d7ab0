import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { readTargetState } from '../../step.ts'
import { guestTargetState } from './target-state.ts'

/**
 * The state of a guest that looks complete, but is exactly as a restore has left it that could not be verified. null for
 * any other guest, so also once it has been started or edited.
 */
export async function readUnprovenRestore(
  guest: Pick<GuestNow, 'vmid' | 'name' | 'node'>,
  leftovers: readonly string[],
  pve: PveReader,
): Promise<string | null> {
  if (!leftovers.some((state) => state.includes(`restore:${guest.vmid}:`))) return null
  const state = await readTargetState(guestTargetState(guest), pve)
  if (state === null || !leftovers.includes(state)) return null
  // A restore over a guest may have failed before it touched anything.
  const task = await pve.guest.lastTask(guest)
  const end = task && (await pve.task.end(task.upid))
  return end?.outcome === 'ok' || end?.outcome === 'warnings' ? state : null
}
