import type { GuestKind } from '@steward/contracts'
import {
  configuredGuestName,
  guestConfigPath,
  isEmptyVmConfig,
  isSameGuest,
  type ConfigValues,
  type SavedGuest,
} from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import type { Context } from '../context.ts'
import { parseConfig } from './config-file.ts'
import { readUnprovenRestore } from '../../shared/guest/unproven-restore.ts'
import { dataVolumesOf } from './volumes.ts'

/** A guest that PVE lists now. `values` is null if its configuration is not known. */
export type Listed = {
  vmid: number
  kind: GuestKind
  node: string
  name: string | null
  isRunning: boolean
  values: ConfigValues | null
}

/** Reads the configurations of guests with these names, because a copy may be newer than the last poll. */
export async function readListedGuests(pve: PveReader, names: readonly string[]): Promise<Listed[]> {
  const known = new Map(pve.safety.knownConfigs().map(({ vmid, values }) => [vmid, values]))
  const listed: Listed[] = []
  for (const { vmid, type: kind, node, name = null, status } of await pve.get('/cluster/resources', { type: 'vm' })) {
    if (vmid === undefined || node === undefined || (kind !== 'qemu' && kind !== 'lxc')) continue
    const isRead = name !== null && names.includes(name) && status !== 'unknown'
    const fresh = isRead ? await pve.guest.config({ vmid, kind, node }).catch(nullIfUnreadable) : null
    listed.push({
      vmid,
      kind,
      node,
      name,
      isRunning: status === 'running',
      values: fresh?.values ?? known.get(vmid) ?? null,
    })
  }
  return listed.toSorted((a, b) => a.vmid - b.vmid)
}

/** A guest of the former installation. */
export type Candidate = SavedGuest & {
  /** Its configuration before the failure; null if that is not known. */
  former: ConfigValues | null
  hadSnapshots: boolean
  /** The guest itself, if PVE lists it. */
  own: Listed | null
  /** Another guest with its identity, such as its backup that was restored meanwhile. */
  copy: Listed | null
  /** A running guest on another node with its name, which may be a copy with new MAC addresses. */
  namesake: Listed | null
  isVmidTaken: boolean
  /** A failed restore has left an empty VM under its VMID. */
  hasRemnant: boolean
  /** What a restore that could not be verified has made of it. That does not count as the guest itself. */
  unproven: { vmid: number; state: string; volumes: string[] } | null
}

/** A cluster also has the guests that were created after the settings were saved. */
async function readFormerGuests(context: Context, listed: readonly Listed[]) {
  const { node, saved, pve, isMember, isJoining } = context
  const guests = new Map(
    saved.guests.map((guest) => {
      const file = saved.files[guestConfigPath(guest)]
      const hadSnapshots = /^snaptime:/m.test(file ?? '')
      return [guest.vmid, { ...guest, hadSnapshots, former: file === undefined ? null : parseConfig(file) }]
    }),
  )
  for (const { vmid, kind, name, ran } of isMember ? await pve.node.configuredGuests(node) : []) {
    const known = guests.get(vmid)
    if (known && !isJoining) continue
    const values = listed.find((guest) => guest.vmid === vmid)?.values
    const former = values ? { ...rawLinesOf(known?.former), ...values } : (known?.former ?? null)
    const wasRunning = isJoining && (ran ?? known?.wasRunning ?? false)
    const { backups = [], hadSnapshots = false } = known ?? {}
    guests.set(vmid, {
      vmid,
      kind,
      name: configuredGuestName(former ?? {}) ?? name,
      wasRunning,
      backups,
      hadSnapshots,
      former,
    })
  }
  return [...guests.values()].toSorted((a, b) => a.vmid - b.vmid)
}

const rawLinesOf = (values: ConfigValues | null | undefined): ConfigValues =>
  Object.fromEntries(Object.entries(values ?? {}).filter(([key]) => key.startsWith('lxc.')))

const isEmptyVm = ({ kind, values, isRunning }: Listed): boolean =>
  kind === 'qemu' && !isRunning && values !== null && isEmptyVmConfig(values)

async function readUnproven(pve: PveReader, guests: readonly Listed[]) {
  const leftovers = await pve.cluster.leftovers()
  const found = new Map<Listed | null, Candidate['unproven']>()
  for (const guest of guests) {
    const { vmid, node, name, values } = guest
    const state = await readUnprovenRestore({ vmid, node, name: name ?? String(vmid) }, leftovers, pve)
    if (state && values) found.set(guest, { vmid, state, volumes: dataVolumesOf(values).map(({ volume }) => volume) })
  }
  return found
}

export async function readCandidates(context: Context): Promise<Candidate[]> {
  const { node, saved, pve, report, isMember, isJoining } = context
  const names = isMember ? saved.guests.map(({ name }) => name) : []
  const all = (await readListedGuests(pve, names)).map((guest) => {
    if (guest.node !== node || isJoining) return guest
    const file = report.files[guestConfigPath(guest)]
    return { ...guest, values: file === undefined ? null : parseConfig(file) }
  })
  const remnants = all.filter((guest) => guest.node === node && isEmptyVm(guest))
  const listed = all.filter((guest) => !remnants.includes(guest))
  const guests = await readFormerGuests(context, listed)
  const isSame = ({ former, kind }: (typeof guests)[number], { values, ...other }: Listed) =>
    kind === other.kind && former && values && isSameGuest(former, values)
  // If in doubt, a guest under the same VMID is only its own if PVE has kept it, or is still restoring it.
  const isOwn = (guest: (typeof guests)[number], other: Listed) =>
    other.vmid === guest.vmid && (isSame(guest, other) ?? (isMember || !other.values || 'lock' in other.values))
  const unmatched = listed.filter((other) => !guests.some((guest) => isOwn(guest, other)))
  const unproven = await readUnproven(
    pve,
    listed.filter((guest) => guest.node === node && !isJoining),
  )
  return guests.map((guest) => {
    const copies = unmatched.filter((other) => isSame(guest, other))
    const own = listed.find((other) => isOwn(guest, other)) ?? copies.find((other) => other.node === node) ?? null
    return {
      ...guest,
      own: unproven.has(own) ? null : own,
      unproven: unproven.get(own) ?? null,
      copy: copies.find((other) => other !== own) ?? null,
      namesake: unmatched.find((other) => other.name === guest.name && other.isRunning && other !== own) ?? null,
      hasRemnant: remnants.some(({ vmid }) => vmid === guest.vmid),
      isVmidTaken: own === null && listed.some(({ vmid }) => vmid === guest.vmid),
    }
  })
}
