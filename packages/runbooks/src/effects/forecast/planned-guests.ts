import type { PlannedGuest } from '@steward/contracts'
import { isDiskKey, parseDisks, withOption, type ConfigValues } from '@steward/pve-format'
import { resolveActRefs, toWireRequest, type Act } from '../../acts.ts'
import type { GuestLocation } from '../../pve-reader.ts'

type Values = Record<string, string>
type GuestCall = GuestLocation & { action: string; parameters: Values }

/** Each returns null if the configuration cannot be read. */
export type ConfigSources = {
  current(guest: GuestLocation): Promise<ConfigValues | null>
  ofSnapshot(guest: GuestLocation, name: string): Promise<ConfigValues | null>
  ofBackup(place: { node: string; volid: string }): Promise<ConfigValues | null>
}

/** The configurations that these calls would leave. It follows the calls, so no runbook has to describe its result. */
export async function plannedGuests(acts: readonly (Act | null)[], sources: ConfigSources): Promise<PlannedGuest[]> {
  /** null: the guest is removed, or its configuration cannot be foreseen. */
  const guests = new Map<number, PlannedGuest | null>()
  const calls = acts.flatMap((act) => guestCallOf(act) ?? [])
  for (const call of calls) {
    const { action, parameters, ...location } = call
    const { vmid } = location
    if (action === 'create') guests.set(vmid, { ...location, before: null, after: withSettings({}, parameters, vmid) })
    if (action === 'remove') guests.set(vmid, null)
    if (action === 'restore' || action === 'rollback') {
      const actions = calls.flatMap((other) => (other.vmid === vmid ? other.action : []))
      // A test's copy does not stay, and a snapshot that the plan takes first brings back nothing new.
      guests.set(
        vmid,
        actions.at(-1) === 'remove' || actions.includes('snapshot') ? null : await restoredGuest(call, sources),
      )
    }
    if (action !== 'clone' && !(action in changes)) continue
    if (!guests.has(vmid)) {
      const before = vmid === 0 ? null : await sources.current(location)
      guests.set(vmid, before && { ...location, before, after: before })
    }
    const guest = guests.get(vmid) ?? null
    if (action === 'clone') guests.set(Number(parameters['newid']), guest && cloneOf(guest, parameters))
    else if (guest)
      guests.set(vmid, { ...guest, after: changes[action]?.(guest.after, parameters, vmid) ?? guest.after })
  }
  return [...guests.values()].flatMap((guest) => (guest && guest.before !== guest.after ? [guest] : []))
}

/** The guests that these calls move, each on its new node. */
export const migratedGuests = (
  acts: readonly (Act | null)[],
  known: () => readonly { vmid: number; values: ConfigValues }[],
): PlannedGuest[] =>
  acts.flatMap((act) => {
    const call = guestCallOf(act)
    if (call?.action !== 'migrate') return []
    const { vmid, kind, parameters } = call
    const values = known().find((guest) => guest.vmid === vmid)?.values
    return values ? [{ vmid, kind, node: parameters['target'] ?? call.node, before: values, after: values }] : []
  })

async function restoredGuest(call: GuestCall, sources: ConfigSources): Promise<PlannedGuest | null> {
  const { action, parameters, ...location } = call
  const { snapname = '', ostemplate = '', archive: volid = ostemplate, force, storage, ...settings } = parameters
  if (action === 'rollback') {
    const after = await sources.ofSnapshot(location, snapname)
    return after && { ...location, before: await sources.current(location), after }
  }
  // A backup that the plan makes first has no volume ID yet.
  const saved = volid.includes(':') ? await sources.ofBackup({ node: location.node, volid }) : null
  if (!saved) return null
  const after = withSettings(withOwnVolumes(saved, location.vmid, { storage }), settings, location.vmid)
  return { ...location, before: force ? await sources.current(location) : null, after }
}

function guestCallOf(act: Act | null): GuestCall | null {
  if (act?.kind !== 'pve' || (act.at && !('node' in act.at))) return null
  const resolved = resolveActRefs(act, (ref) => ('output' in ref ? String(ref.usual ?? 0) : null))
  const { path, parameters } = toWireRequest(resolved, () => 'secret')
  const [, node, kind, id, snapname, last] =
    /^\/nodes\/([^/]+)\/(qemu|lxc)(?:\/(\d+)(?:\/snapshot\/([^/]+))?(?:\/(\w+))?)?$/.exec(path) ?? []
  if (node === undefined || (snapname !== undefined && last !== 'rollback')) return null
  const creation = 'archive' in parameters || 'restore' in parameters ? 'restore' : 'create'
  const action = id === undefined ? creation : (last ?? 'remove')
  return {
    node,
    kind: kind === 'lxc' ? 'lxc' : 'qemu',
    vmid: Number(id ?? parameters['vmid']),
    action,
    parameters: { ...parameters, ...(snapname !== undefined && { snapname }) },
  }
}

const changes: Readonly<Record<string, (config: ConfigValues, parameters: Values, vmid: number) => ConfigValues>> = {
  config: withSettings,
  template: (config) => ({ ...config, template: '1' }),
  resize: (config, { disk = '', size = '' }) => ({
    ...config,
    [disk]: withOption(config[disk] ?? '', 'size', size.startsWith('+') ? null : size),
  }),
  move_disk: withMovedDisk,
  move_volume: withMovedDisk,
}

function withMovedDisk(
  config: ConfigValues,
  { volume = '', disk = volume, storage }: Values,
  vmid: number,
): ConfigValues {
  return storage === undefined
    ? config
    : { ...config, [disk]: withVolume(config[disk], `${storage}:vm-${vmid}-disk-0`) }
}

const withVolume = (line: string | undefined, volume: string): string => (line ?? '').replace(/^[^,]*/, volume)

function withSettings(config: ConfigValues, { delete: removed = '', ...settings }: Values, vmid: number): ConfigValues {
  const isKept = (key: string) => !removed.split(',').includes(key)
  // PVE also takes a removed device out of the boot order.
  const inOrder = (line: string) =>
    line.replace(/(?<=order=)[^,]*/, (order) => order.split(';').filter(isKept).join(';'))
  const kept = Object.entries(config).flatMap(([key, line]) =>
    isKept(key) ? [[key, key === 'boot' ? inOrder(line) : line]] : [],
  )
  const set = Object.entries(settings).map(([key, line]) => [key, isDiskKey(key) ? allocated(line, vmid) : line])
  return Object.fromEntries([...kept, ...set])
}

/** `storage:32` and `storage:cloudinit` ask PVE for a new volume. The size of an imported one is not known. */
function allocated(line: string, vmid: number): string {
  const [, storage, size] = /^([\w.-]+):(cloudinit|[\d.]+)(?:,|$)/.exec(line) ?? []
  if (storage === undefined) return line
  if (size === 'cloudinit') return `${storage}:vm-${vmid}-cloudinit,media=cdrom`
  return withOption(withVolume(line, `${storage}:vm-${vmid}-disk-0`), 'size', size === '0' ? null : `${size}G`)
}

function cloneOf({ kind, node, after: source }: PlannedGuest, parameters: Values): PlannedGuest {
  const { newid, full, storage, target = node, ...settings } = parameters
  const vmid = Number(newid)
  const after = { ...withOwnVolumes(source, vmid, { storage, isLinked: full === '0' }), ...settings, template: '0' }
  return { vmid, kind, node: target, before: null, after }
}

function withOwnVolumes(
  source: ConfigValues,
  vmid: number,
  to: { storage: string | undefined; isLinked?: boolean },
): Values {
  const config: Values = { ...source }
  const own = `vm-${vmid}-disk-0`
  for (const { key, role, storage, volume } of parseDisks(source)) {
    if (role === 'unused') delete config[key]
    else if (storage !== null && role !== 'cdrom' && role !== 'cloudinit')
      config[key] = withVolume(source[key], to.isLinked ? `${volume}/${own}` : `${to.storage ?? storage}:${own}`)
  }
  return config
}
