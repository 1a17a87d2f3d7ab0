import type { PlannedGuest } from '@steward/contracts'
import { isDiskKey, parseDisks, withOption, type ConfigValues } from '@steward/pve-format'
import { resolveActRefs, toWireRequest, type Act } from '../../acts.ts'
import type { GuestLocation } from '../../pve-reader.ts'

type Values = Record<string, string>
type ReadConfig = (guest: GuestLocation) => Promise<ConfigValues | null>
type GuestCall = GuestLocation & { action: string; parameters: Values }

/** The configurations that these calls would leave. It follows the calls, so no runbook has to describe its result. */
export async function plannedGuests(acts: readonly (Act | null)[], readConfig: ReadConfig): Promise<PlannedGuest[]> {
  /** null: the guest is removed, or its configuration cannot be foreseen. */
  const guests = new Map<number, PlannedGuest | null>()
  for (const { action, parameters, ...location } of acts.flatMap((act) => guestCallOf(act) ?? [])) {
    const { vmid } = location
    if (action === 'create') guests.set(vmid, { ...location, before: null, after: withSettings({}, parameters, vmid) })
    if (['remove', 'restore', 'rollback'].includes(action)) guests.set(vmid, null)
    if (action !== 'clone' && !(action in changes)) continue
    if (!guests.has(vmid)) {
      const before = vmid === 0 ? null : await readConfig(location)
      guests.set(vmid, before && { ...location, before, after: before })
    }
    const guest = guests.get(vmid) ?? null
    if (action === 'clone') guests.set(Number(parameters['newid']), guest && cloneOf(guest, parameters))
    else if (guest)
      guests.set(vmid, { ...guest, after: changes[action]?.(guest.after, parameters, vmid) ?? guest.after })
  }
  return [...guests.values()].flatMap((guest) => (guest && guest.before !== guest.after ? [guest] : []))
}

function guestCallOf(act: Act | null): GuestCall | null {
  if (act?.kind !== 'pve' || (act.at && !('node' in act.at))) return null
  const resolved = resolveActRefs(act, (ref) => ('output' in ref ? String(ref.usual ?? 0) : null))
  const { path, parameters } = toWireRequest(resolved, () => 'secret')
  const [, node, kind, id, last] =
    /^\/nodes\/([^/]+)\/(qemu|lxc)(?:\/(\d+)(?:\/snapshot\/[^/]+)?(?:\/(\w+))?)?$/.exec(path) ?? []
  if (node === undefined || (path.includes('/snapshot') && last !== 'rollback')) return null
  const creation = 'archive' in parameters || 'restore' in parameters ? 'restore' : 'create'
  const action = id === undefined ? creation : (last ?? 'remove')
  return { node, kind: kind === 'lxc' ? 'lxc' : 'qemu', vmid: Number(id ?? parameters['vmid']), action, parameters }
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
  const { newid, full, storage: to, target = node, ...settings } = parameters
  const after: Values = { ...source, ...settings, template: '0' }
  for (const { key, role, storage, volume } of parseDisks(source)) {
    const own = `vm-${newid}-disk-0`
    if (role === 'unused') delete after[key]
    else if (storage !== null && role !== 'cdrom' && role !== 'cloudinit')
      after[key] = withVolume(source[key], full === '0' ? `${volume}/${own}` : `${to ?? storage}:${own}`)
  }
  return { vmid: Number(newid), kind, node: target, before: null, after }
}
