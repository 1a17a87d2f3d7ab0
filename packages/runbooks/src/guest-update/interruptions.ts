import type { TranslatableMessage } from '@steward/contracts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import type { NodeTask, Interruption, UpdateReport } from '../reader/guest-update.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { addToReport, reportOf, type Update } from './update-context.ts'

/** The update locks its guest, so it must not wait for ever for a node that may never return. */
const longestOutageSec = 20 * 60
/** A node answers before it starts its guests, and HA starts them later still. */
const startsWithinSec = 150

const disruptiveTask = /^(?:(?:qm|vz|ha)(?:migrate|shutdown|stop|reboot|start)|qmigrate)$/

type Observation = { guest: GuestNow; lastNode: string; tasks: readonly NodeTask[]; now: number }

/**
 * Reads a reboot or a migration from the tasks of the guest's node. A node runs `stopall` when it shuts down, and
 * `startall` when it has booted. A container is shut down for its migration before it gets its lock.
 */
export function detectInterruption({ guest, lastNode, tasks, now }: Observation): {
  isUnderWay: boolean
  interruption: Interruption | null
} {
  const bulk = tasks
    .filter(({ type }) => type === 'stopall' || type === 'startall')
    .toSorted((a, b) => a.startedAt - b.startedAt)
    .at(-1)
  const isOff = guest.status !== 'running'
  const isUnderWay =
    tasks.some(({ type, id, isRunning }) => isRunning && id === String(guest.vmid) && disruptiveTask.test(type)) ||
    (bulk?.type === 'startall' && bulk.isRunning && isOff) ||
    (bulk?.type === 'stopall' && (bulk.isRunning || isOff) && now - bulk.startedAt < longestOutageSec)
  if (guest.node !== lastNode) return { isUnderWay, interruption: { kind: 'migration', node: guest.node, at: now } }
  // A user's bulk start leaves a running guest alone.
  const hasRebooted = bulk?.type === 'startall' && (isOff || guest.uptime <= now - bulk.startedAt + 60)
  return { isUnderWay, interruption: hasRebooted ? { kind: 'reboot', node: guest.node, at: bulk.startedAt } : null }
}

/** Finds the guest wherever it is now, and records what has interrupted its update. `busy`: look again later. */
export async function followGuest(update: Update, pve: PveReader): Promise<GuestNow | 'busy' | null> {
  const { interruption: known, disturbedAt, savedAt, awaySince } = await reportOf(update, pve)
  const lastNode = known?.node ?? update.guest.node
  const now = pve.now()
  const isRecent = disturbedAt !== undefined && now - disturbedAt < startsWithinSec
  const guest = await pve.guest.find(update.guest.vmid)
  if (!guest) return isRecent ? 'busy' : null
  // HA recovers a guest from a node that no longer answers.
  const since = (known?.kind === 'migration' ? known.at : savedAt) ?? now
  const tasks = guest.node === lastNode ? await pve.guestUpdate.tasksSince(lastNode, since) : []
  const { isUnderWay, interruption } = detectInterruption({ guest, lastNode, tasks, now })
  const isNew = interruption !== null && (interruption.at !== known?.at || interruption.node !== known.node)
  if (!isUnderWay && !isNew && !awaySince) return guest.status !== 'running' && isRecent ? 'busy' : guest
  await addToReport(update, pve, { disturbedAt: now, awaySince: null, watch: null, ...(isNew && { interruption }) })
  return 'busy'
}

type Look = (pve: PveReader) => Promise<TranslatableMessage | null>

/** The engine ends a run whose node is offline. An error without a node makes it pause instead. */
export const waitingForNode =
  (update: Update, look: Look): Look =>
  async (pve) => {
    try {
      return await look(pve)
    } catch (error) {
      if (!(error instanceof PveUnreachable || error instanceof ReadRefused)) throw error
      const { awaySince, disturbedAt = -Infinity } = await reportOf(update, pve)
      // A node that is shutting down or booting answers with errors.
      if (error instanceof ReadRefused && !awaySince && pve.now() - disturbedAt > startsWithinSec) throw error
      if (!awaySince) await addToReport(update, pve, { awaySince: pve.now() })
      else if (pve.now() - awaySince > longestOutageSec) throw error
      throw new PveUnreachable(error.message, { cause: error })
    }
  }

/** Later steps need the guest's current node, because it may have been migrated. */
export const nodeOutput = (update: Update): NonNullable<Step['outputs']> => ({
  node: async (pve) => (await reportOf(update, pve)).interruption?.node ?? update.guest.node,
})

export const interruptionRemark = ({ interruption }: UpdateReport): TranslatableMessage | null =>
  interruption ? say(`guest-update.interrupted-by-${interruption.kind}`, { node: interruption.node }) : null
