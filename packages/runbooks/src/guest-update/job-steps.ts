import type { TranslatableMessage } from '@steward/contracts'
import type { Act } from '../acts.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { UpdateReport } from '../reader/guest-update.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { followGuest, nodeOutput, waitingForNode } from './interruptions.ts'
import { wasCutOff } from './report.ts'
import { retryWhileLocked } from './save-steps.ts'
import { addToReport, polled, reportOf, type Update } from './update-context.ts'

/** Work that the script does detached, so that it outlives the guest agent, an SSH connection and Steward. */
export type Job = {
  act: Act
  /** What the report says until the guest has answered: the job may be running. */
  assumed(report: UpdateReport, pve: PveReader): Partial<UpdateReport>
  /** Reads the job's state, and keeps it in the report. Returns null if the guest does not answer. */
  watch(guest: GuestNow, pve: PveReader): Promise<{ state: string } | null>
  /** The states in which the script has not taken the request yet; only `none` by default. */
  unstarted?: readonly string[]
}

/** The script runs a job once for each ID, however often it is asked. */
export const jobIdOf = (label: string, isResumed = false): string =>
  label.replace('-', '').padEnd(16, isResumed ? '1' : '0')

type Own = 'id' | 'title'

export function startJobStep(update: Update, job: Job): Omit<Step, Own> {
  const { unstarted = ['none'] } = job
  // After an interruption, the next step finds out how far the job has come.
  const isStarted = async (pve: PveReader) =>
    !unstarted.includes((await job.watch(update.guest, pve))?.state ?? 'none') ||
    (await followGuest(update, pve)) === 'busy'
  return {
    act: job.act,
    async capture(pve) {
      await addToReport(update, pve, job.assumed(await reportOf(update, pve), pve))
      return null
    },
    // Without this, the engine would ask before the write, and the answer would replace that assumption.
    provenByTask: true,
    verify: polled(
      waitingForNode(update, async (pve) => ((await isStarted(pve)) ? null : say('guest-update.not-started'))),
    ),
    waitSec: 120,
    retry: retryWhileLocked,
    // The next step finds out what has happened in the guest.
    continuesAfterFailure: true,
    undo: 'nothing-to-undo',
  }
}

/** The agent is away while its own package is updated, and while a backup freezes the guest. */
const longestSilenceSec = 900
/** A container that reboots itself is off for a moment, without any task. */
const longestOffSec = 30
const longestBootSec = 180

/** The rest of an installation may need the network, and starts services. */
const isBooting = async (guest: GuestNow, pve: PveReader): Promise<boolean> =>
  guest.uptime < longestBootSec && (await pve.guestUpdate.health(guest))?.isBooting !== false

export function awaitJobStep(update: Update, job: Pick<Job, 'watch'>): Omit<Step, Own> {
  let answeredAt: number | null = null
  async function look(pve: PveReader): Promise<TranslatableMessage | null> {
    const guest = await followGuest(update, pve)
    if (!guest) return null
    const seen = guest === 'busy' ? null : await job.watch(guest, pve)
    // During a backup, PVE would stop a container for its reboot and then refuse to start it.
    if (guest === 'busy' || guest.lock || seen?.state === 'running') {
      answeredAt = pve.now()
      return say('guest-update.still-installing')
    }
    answeredAt ??= pve.now()
    const isOver = seen
      ? !(wasCutOff(await reportOf(update, pve)) && (await isBooting(guest, pve)))
      : pve.now() - answeredAt > (guest.status === 'running' ? longestSilenceSec : longestOffSec)
    return isOver ? null : say('guest-update.still-installing')
  }
  return {
    act: null,
    verify: polled(waitingForNode(update, look)),
    outputs: nodeOutput(update),
    waitSec: 3 * 3600,
    optional: true,
    undo: 'nothing-to-undo',
  }
}
