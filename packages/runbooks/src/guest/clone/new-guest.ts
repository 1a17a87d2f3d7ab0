import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import { parseDisk, parseProperty } from '@steward/pve-format'
import { pveshAct } from '../../acts.ts'
import type { PveReader, TaskEndNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { findLeftoverVolumes } from '../../storage/guest-volumes.ts'
import { output, text, type OutputLookup, type ActText } from '../../text.ts'

/** A reference to the VMID that the step `allocate` chooses. */
export const allocatedVmid = output('allocate', 'vmid')

type Making = {
  kind?: GuestKind
  node: string
  name: string
  title: TranslatableMessage
  /** The guest's disks and their sources. */
  drives: Readonly<Record<string, ActText>>
  /** The guest's options. Each is compared with the value that PVE has saved. */
  options: Readonly<Record<string, string>>
  known: OutputLookup
  failure?: (end: TaskEndNow) => TranslatableMessage | null
  asRoot?: boolean
}

/** Creates a guest with the VMID from the step `allocate`. */
export function createGuestStep(making: Making): Step {
  const { kind = 'qemu', node, name, title, drives, options, known, failure, asRoot = false } = making
  const config = (pve: PveReader) => pve.guest.config({ kind, node, vmid: known(allocatedVmid) })
  const called = kind === 'qemu' ? 'name' : 'hostname'
  /** Another user may have taken the VMID at the same moment. */
  const isOwn = async (pve: PveReader) => {
    const guest = await pve.guest.find(known(allocatedVmid))
    if (!guest || guest.node !== node) return false
    if (guest.lock === 'create') return true
    return (
      changedOption({ [called]: name, description: options['description'] ?? '' }, (await config(pve)).values) === null
    )
  }
  return {
    id: 'create',
    createsGuest: { vmid: allocatedVmid, name },
    title,
    act: pveshAct('POST /nodes/{node}/{kind}', {
      path: { node, kind },
      parameters: { vmid: text`${allocatedVmid}`, ...drives, ...options },
      asRoot,
      task: { types: [kind === 'qemu' ? 'qmcreate' : 'vzcreate'], id: text`${allocatedVmid}` },
    }),
    // A guest that is still being created has no name yet, so it may be anybody's.
    isAlreadyDone: async (pve) => (await pve.guest.find(known(allocatedVmid)))?.lock !== 'create' && isOwn(pve),
    guard: async (pve) =>
      (await pve.guest.find(known(allocatedVmid))) ? say('template.vmid-taken', { vmid: known(allocatedVmid) }) : null,
    async verify(pve) {
      const guest = await pve.guest.find(known(allocatedVmid))
      if (!guest || guest.lock !== null) return say('template.not-created')
      const changed = changedOption(options, (await config(pve)).values)
      return changed === null ? null : say('template.changed', { option: changed })
    },
    ...(failure && { explainFailure: failure }),
    leftoverVolumes(pve, since) {
      const storages = Object.values(drives).flatMap((line) => storageIn(line) ?? [])
      return findLeftoverVolumes(pve, { node, storages, vmid: known(allocatedVmid) }, since)
    },
    undo: {
      says: say('template.create-undo', { name }),
      act: () =>
        pveshAct('DELETE /nodes/{node}/{kind}/{vmid}', {
          path: { node, kind, vmid: allocatedVmid },
          parameters: { purge: '1' },
          task: { types: [kind === 'qemu' ? 'qmdestroy' : 'vzdestroy'], id: text`${allocatedVmid}` },
        }),
      verify: async (pve) =>
        (await isOwn(pve)) ? say('template.still-there', { name, vmid: known(allocatedVmid) }) : null,
      effects: () => [{ kind: 'deletes-disks', guest: { kind, node, name, vmid: known(allocatedVmid) }, by: 'undo' }],
      untilDone: true,
    },
  }
}

const gib = 1024 ** 3

export const startNewGuestStep = ({
  kind = 'qemu',
  node,
  name,
  known,
}: Pick<Making, 'kind' | 'node' | 'name' | 'known'>): Step => ({
  id: 'start',
  title: say('import.start', { name }),
  act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/start', {
    path: { node, kind, vmid: allocatedVmid },
    task: { types: ['qmstart', 'vzstart'], id: text`${allocatedVmid}` },
  }),
  effects: [{ kind: 'starts-guest', node, guest: null }],
  isAlreadyDone: async (pve) => (await pve.guest.find(known(allocatedVmid)))?.status === 'running',
  verify: async (pve) =>
    (await pve.guest.find(known(allocatedVmid)))?.status === 'running' ? null : say('clone.not-running'),
  undo: 'nothing-to-undo',
})

/** Enlarges a disk of the new VM to this size, unless it is already that large. */
export function growNewDiskStep({
  node,
  place,
  gib: wanted,
  known,
}: Pick<Making, 'node' | 'known'> & { place: string; gib: number }): Step {
  const size = async (pve: PveReader) => {
    const { values } = await pve.guest.config({ kind: 'qemu', node, vmid: known(allocatedVmid) })
    return parseDisk(place, values[place] ?? '').size ?? 0
  }
  return {
    id: 'grow',
    title: say('template.grow', { gib: wanted }),
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/resize', {
      path: { node, kind: 'qemu', vmid: allocatedVmid },
      parameters: { disk: place, size: `${wanted}G` },
      task: { types: ['resize'], id: text`${allocatedVmid}` },
    }),
    isAlreadyDone: async (pve) => (await size(pve)) >= wanted * gib,
    verify: async (pve) => ((await size(pve)) >= wanted * gib ? null : say('template.not-grown')),
    undo: 'nothing-to-undo',
  }
}

/** The storage in a line such as `local-lvm:32,discard=on`. */
const storageIn = (line: ActText): string | null =>
  typeof line === 'string' && !/^none\b|media=cdrom/.test(line) ? (/^([\w.-]+):/.exec(line)?.[1] ?? null) : null

/** Disks get new names, so their lines differ from what was sent. */
const ofDisks = /^((scsi|virtio|sata|ide|efidisk|tpmstate)\d+|rootfs)$/

/** The first option that PVE has not saved as sent; null if all are correct. */
function changedOption(sent: Readonly<Record<string, string>>, kept: Readonly<Record<string, string>>): string | null {
  const differs = Object.entries(sent).find(([key, value]) => {
    const now = kept[key]
    // PVE does not save empty texts, and saves `unprivileged` only if it is on (pve-container: src/PVE/API2/LXC.pm).
    if (now === undefined) return value !== '' && !(key === 'unprivileged' && value === '0')
    if (ofDisks.test(key)) return false
    if (/^net\d+$/.test(key)) return !sameNetwork(value, now)
    // PVE pins the machine version for Windows.
    if (key === 'machine') return !now.includes(value)
    return normalizeConfigText(now) !== normalizeConfigText(value)
  })
  return differs?.[0] ?? null
}

/** Normalizes a value for comparison: PVE ends notes with a line feed, and may change the case of escapes. */
export const normalizeConfigText = (value: string): string => {
  try {
    return decodeURIComponent(value).trim()
  } catch {
    return value.trim()
  }
}

function sameNetwork(sent: string, kept: string): boolean {
  const [wanted, now] = [parseProperty(sent).options, parseProperty(kept).options]
  return wanted['bridge'] === now['bridge'] && wanted['tag'] === now['tag']
}
