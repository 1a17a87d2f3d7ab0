import { propertiesOf, type TranslatableMessage } from '@steward/contracts'
import type { PveAct } from '../../acts.ts'
import type { GuestNow, PveReader, TaskEndNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import type { ActText, Json } from '../../text.ts'
import { retryAfterCleanUp } from '../../shared/guest/lock-file.ts'
import {
  lineDifferences,
  currentLinesOf,
  overwrittenConfigLines,
  writeConfigAct,
  type ConfigLineChanges,
} from './config-change.ts'

type Attaching = {
  guest: GuestNow
  /** The configuration's digest; null if an earlier step of the same run has changed the configuration. */
  digest: string | null
  /** The slots for the new volumes, with the values from which PVE creates them. */
  drives: Readonly<Record<string, ActText>>
  /** Parameters of the call that are not part of the configuration. */
  parameters?: Readonly<Record<string, string>>
  /** Other lines that change in the same call. */
  others?: Readonly<Record<string, string>>
  title: TranslatableMessage
  /** The displayed source of the volumes. */
  source: string
  asRoot?: boolean
  failure?: (end: TaskEndNow) => TranslatableMessage | null
}

/** Creates volumes and attaches them to a guest. The undo removes both. */
export function attachStep(attaching: Attaching): Step {
  const { guest, digest, drives, parameters = {}, others = {}, title, source, asRoot = false, failure } = attaching
  const slots = Object.keys(drives)
  const lines = async (pve: PveReader) => Object.values(currentLinesOf(await pve.guest.config(guest), slots))
  const none: ConfigLineChanges = Object.fromEntries(slots.map((slot) => [slot, null]))
  const isGone = async (pve: PveReader) => (await lines(pve)).every((line) => line === null)
  return {
    id: 'attach',
    title,
    act: { ...writeConfigAct(guest, { ...drives, ...parameters, ...others }, digest), asRoot },
    change: slots.map((slot) => ({ what: slot, from: null, to: source })),
    async guard(pve) {
      const isAsPlanned = digest === null ? await isGone(pve) : (await pve.guest.config(guest)).digest === digest
      return isAsPlanned ? null : say('config.changed')
    },
    capture: async (pve): Promise<Json> => currentLinesOf(await pve.guest.config(guest), Object.keys(others)),
    retry: retryAfterCleanUp(guest),
    ...(failure && { explainFailure: failure }),
    isUnchanged: isGone,
    async verify(pve) {
      if ((await lines(pve)).includes(null)) return say('import.not-attached')
      return (await lineDifferences(pve, guest, others)).length === 0 ? null : say('config.not-so', { keys: 'boot' })
    },
    async remark(pve) {
      const { pending } = await pve.guest.config(guest)
      const waiting = [...slots, ...Object.keys(others)].filter((key) => key in pending)
      return guest.status === 'running' && waiting.length > 0 ? say('config.waits', { keys: waiting.join(', ') }) : null
    },
    undo: {
      says: say(guest.kind === 'qemu' ? 'import.detach' : 'hardware.detach', { place: slots.join(', ') }),
      act: (before, now = null) => detachAct(guest, { ...none, ...texts(before) }, now),
      // The undo would delete volumes that were attached in these slots since.
      overwrites: overwrittenConfigLines(guest, { ...none, ...others }, texts),
      verify: async (pve) => ((await isGone(pve)) ? null : say('import.still-attached')),
      effects: () => [{ kind: 'deletes-disks', guest, by: 'undo', keys: slots }],
      untilDone: true,
    },
  }
}

/** Without `force`, a VM's volume would remain as an unused disk. PVE has no such parameter for containers. */
function detachAct(guest: GuestNow, lines: ConfigLineChanges, digest: string | null): PveAct {
  const back = writeConfigAct(guest, lines, digest)
  return guest.kind === 'lxc'
    ? back
    : { ...back, parameters: { ...back.parameters, force: true }, shell: [...(back.shell ?? []), '--force', '1'] }
}

const texts = (before: Json): Record<string, string | null> =>
  Object.fromEntries(
    Object.entries(propertiesOf(before)).map(([key, value]) => [key, typeof value === 'string' ? value : null]),
  )
