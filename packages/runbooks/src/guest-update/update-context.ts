import type { TranslatableMessage } from '@steward/contracts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { UpdateReport } from '../reader/guest-update.ts'
import type { Step } from '../step.ts'
import { output, type OutputLookup } from '../text.ts'
import type { SharedReadings, UpdateInput, UpdateReadings } from './readings.ts'

/** What the steps of one update share. */
export type Update = { readings: SharedReadings; guest: GuestNow; label: string }
export type PackageUpdate = Update & { input: UpdateInput; readings: UpdateReadings }

/** The update with its guest on the node where a step has last seen it. */
export function relocated<Given extends Update>(update: Given, step: string, known: OutputLookup): Given {
  const guest = { ...update.guest, node: known(output(step, 'node', update.guest.node)) }
  return { ...update, guest, readings: { ...update.readings, guest } }
}

export const findReport = async (
  { guest, label }: Pick<Update, 'label'> & { guest: Pick<GuestNow, 'vmid'> },
  pve: PveReader,
): Promise<UpdateReport | null> =>
  (await pve.guestUpdate.reports(guest.vmid)).find((report) => report.label === label) ?? null

export async function reportOf(update: Update, pve: PveReader): Promise<UpdateReport> {
  const report = await findReport(update, pve)
  if (!report) throw new Error('the record of this update is gone')
  return report
}

export async function addToReport(update: Update, pve: PveReader, changes: Partial<UpdateReport>): Promise<void> {
  await pve.guestUpdate.saveReport(update.guest.vmid, { ...(await reportOf(update, pve)), ...changes })
}

export const when =
  (update: Update, isNeeded: (report: UpdateReport, pve: PveReader) => boolean) =>
  async (pve: PveReader): Promise<boolean> =>
    isNeeded(await reportOf(update, pve), pve)

/** Records something right before a step's write, so that it is also known if the response is lost. */
export const notingBeforeWrite = (
  update: Update,
  step: Step,
  changes: (pve: PveReader, report: UpdateReport) => Partial<UpdateReport>,
): Step => ({
  ...step,
  async capture(pve) {
    await addToReport(update, pve, changes(pve, await reportOf(update, pve)))
    return (await step.capture?.(pve)) ?? null
  },
})

const pollSec = 5

/** Each look runs a script in the guest, so it is repeated less often than the engine asks. */
export function polled(
  look: (pve: PveReader) => Promise<TranslatableMessage | null>,
): (pve: PveReader) => Promise<TranslatableMessage | null> {
  let last: { at: number; says: TranslatableMessage } | null = null
  return async (pve) => {
    const pauseSec = Math.floor(pollSec / (pve.guestUpdate.watchSpeed ?? 1))
    if (last && Math.abs(pve.now() - last.at) < pauseSec) return last.says
    const says = await look(pve)
    last = says && { at: pve.now(), says }
    return says
  }
}
