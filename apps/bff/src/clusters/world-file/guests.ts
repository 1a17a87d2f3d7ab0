import type { GuestRow, StorageRow, TaskRow } from '@steward/contracts'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import type { Anonymizer } from './anonymizer.ts'
import { anonymizeGuestConfig, anonymizeConfigValue } from './guest-config.ts'

type Readings = ReturnType<ReadingsSource['gathered']>['inputs']
export type WorldEntry = Record<string, unknown>

/** States that the simulator knows too. A guest with an unknown state is on a node that is off. */
const states = new Set([
  'stopped',
  'running',
  'paused',
  'io-error',
  'prelaunch',
  'suspended',
  'internal-error',
  'guest-panicked',
  'shutdown',
])

type Context = {
  readings: Readings
  names: Anonymizer
  now: number
  tasks: readonly TaskRow[]
  storages: readonly StorageRow[]
}

export function anonymizeGuest(row: GuestRow, context: Context): WorldEntry {
  const { readings, names, now } = context
  const { id, vmid, kind, node } = row
  const snapshots = readings.snapshots.read.get(id)?.value.filter(({ name }) => name !== 'current') ?? []
  const share = (used: number | null, all: number | null) => (used === null || !all ? undefined : round(used / all))
  return {
    vmid,
    node: names.name('node', node),
    ...(kind === 'lxc' && { type: kind }),
    ...(row.name !== null && { name: names.name('guest', row.name) }),
    complete: true,
    ...configOf(row, context),
    run: row.state === 'migrating' ? 'running' : states.has(row.state) ? row.state : 'stopped',
    ...(row.lock !== null && /^[a-z-]{1,20}$/.test(row.lock) && { lock: row.lock }),
    ...(row.startedAt !== null && { uptime: Math.max(0, now - row.startedAt) }),
    ...withoutEmptyValues({
      cpu: row.cpu ?? undefined,
      memoryUse: share(row.memory, row.memoryMax),
      diskUsed: kind === 'lxc' ? share(row.diskUsed, row.diskMax) : undefined,
    }),
    ...(row.address !== null && { addresses: [names.address(row.address.text)].filter((address) => address !== null) }),
    ...(snapshots.length > 0 && {
      snapshots: snapshots.map(({ name, snaptime, vmstate, parent, snapstate }) => ({
        name: names.name('snapshot', name),
        ...(snaptime !== undefined && { age: Math.max(0, now - snaptime) }),
        ...(vmstate === 1 && { vmstate: true }),
        ...(parent !== undefined && { parent: names.name('snapshot', parent) }),
        ...(snapstate !== undefined && /^(prepare|commit|delete)$/.test(snapstate) && { snapstate }),
      })),
    }),
    ...behaviourOf(row, context),
    ...agentOf(id, context),
  }
}

function configOf(row: GuestRow, context: Context): WorldEntry {
  const { readings, names } = context
  const config = readings.guestConfigs.read.get(row.id)?.value
  if (!config) return { config: usualConfig(row, context) }
  const waiting = config.pending.flatMap(({ key, pending }) => {
    const value = pending === undefined ? null : anonymizeConfigValue(key, pending, names)
    return value === null ? [] : [[key, value] as const]
  })
  const going = config.pending.flatMap(({ key, delete: goes, value }) =>
    goes !== undefined && goes > 0 && value !== undefined && anonymizeConfigValue(key, value, names) !== null
      ? [key]
      : [],
  )
  // The lock is written separately.
  const { lock: _, ...values } = anonymizeGuestConfig(config.values, names)
  return {
    // Exports have always had a number here.
    config: { ...values, ...(row.template && { template: 1 }) },
    ...(waiting.length > 0 && { pending: Object.fromEntries(waiting) }),
    ...(going.length > 0 && { pendingDelete: going }),
  }
}

/**
 * Configurations of guests on a node that is off are not read. The list of guests provides enough
 * for one in which no rule finds a problem.
 */
function usualConfig(row: GuestRow, { names, storages }: Context): WorldEntry {
  const { id, kind, node, memoryMax, cpuMax, diskMax, template, tags } = row
  const content = kind === 'lxc' ? 'rootdir' : 'images'
  const storage = storages.find((candidate) => candidate.node === node && candidate.content.includes(content))
  const gibibytes = Math.max(1, Math.round((diskMax ?? 0) / 1024 ** 3))
  const disk = storage && `${names.name('storage', storage.storage)}:vm-${id}-disk-0,size=${gibibytes}G`
  const mac = names.mac(`of guest ${id}`)
  return withoutEmptyValues({
    memory: String(Math.round((memoryMax ?? 512 * 1024 ** 2) / 1024 ** 2)),
    cores: cpuMax ?? 1,
    template: template ? 1 : null,
    tags: tags.length > 0 ? tags.map((tag) => names.name('tag', tag)).join(';') : null,
    ...(kind === 'lxc'
      ? { rootfs: disk, unprivileged: 1, net0: `name=eth0,bridge=vmbr0,hwaddr=${mac},ip=dhcp,type=veth` }
      : {
          cpu: 'x86-64-v2-AES',
          scsihw: 'virtio-scsi-single',
          ...(disk !== undefined && { scsi0: `${disk},discard=on,iothread=1`, boot: 'order=scsi0' }),
          net0: `virtio=${mac},bridge=vmbr0`,
        }),
  })
}

const isShutdown = (type: string) => /^(qm|vz)(shutdown|reboot)$/.test(type)
/** After this time, the guest is ignoring the shutdown. */
const ignoredAfterSec = 15

function behaviourOf({ id }: GuestRow, { readings, now, tasks }: Context): WorldEntry {
  if (readings.qemuAnswers.read.get(id)?.value === false) return { behaviour: 'frozen-qemu' }
  const wasRequested = tasks.some(
    ({ type, subject, state, startedAt }) =>
      subject === id && isShutdown(type) && state === 'running' && now - startedAt > ignoredAfterSec,
  )
  return wasRequested ? { behaviour: 'ignores-acpi' } : {}
}

function agentOf(id: string, { readings, names }: Context): WorldEntry {
  const agent = readings.agents.read.get(id)?.value
  if (!agent) return {}
  if (!agent.answers) return { agent: 'dead' }
  const { kernel, fileSystems } = agent
  return {
    ...(kernel && { kernel: `6.12.0${/-(kvm|virt|cloud-(amd64|arm64))$/.exec(kernel)?.[0] ?? ''}` }),
    ...(fileSystems && {
      fsinfo: fileSystems.map(({ mount, used, max }, index) => ({
        name: `sd${index}`,
        mountpoint: /^[A-Z]:\\$/.test(mount) ? mount : names.name('folder', mount),
        type: 'ext4',
        'total-bytes': max,
        'used-bytes': used,
      })),
    }),
  }
}

const round = (value: number) => Math.round(value * 1000) / 1000
/** Leaves out unknown values. */
export const withoutEmptyValues = (entry: WorldEntry): WorldEntry =>
  Object.fromEntries(Object.entries(entry).filter(([, value]) => value !== undefined && value !== null))
