import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import { isServiceDown, type NetworkInterface, type NodeNetwork, type Repositories } from '@steward/diagnostics'
import { addressesInHostsFile, parseZfsScan } from '@steward/pve-format'
import type { ReadingsSource } from '../../pve/readers/cluster-poller.ts'
import type { Anonymizer } from './anonymizer.ts'
import { withoutEmptyValues, type WorldEntry } from './guests.ts'

type Context = {
  source: ReadingsSource
  readings: ReturnType<ReadingsSource['gathered']>['inputs']
  names: Anonymizer
  now: number
  guests: readonly GuestRow[]
  storages: readonly StorageRow[]
}

/** Longer than any test or user waits. */
const someTime = 3600

const zfsStates = ['ONLINE', 'DEGRADED', 'FAULTED', 'OFFLINE', 'REMOVED', 'UNAVAIL', 'SUSPENDED']

export function anonymizeNode(row: NodeRow, context: Context): WorldEntry {
  const { source, readings, names, now } = context
  const { name } = row
  const config = source.readings().configNodes?.find(({ node }) => node === name)
  const status = readings.nodeStatus.read.get(name)?.value
  const disks = readings.nodeDisks.read.get(name)?.value
  const pools = readings.nodeZfs.read.get(name)?.value
  const thin = readings.nodeThinPools.read.get(name)?.value
  const network = readings.nodeNetwork.read.get(name)?.value
  const packages = readings.nodePackages.read.get(name)?.value
  const hosts = readings.nodeHosts.read.get(name)?.value
  const time = readings.nodeTime.read.get(name)?.value
  const certificate = readings.nodeCertificates.read.get(name)?.value.find(({ filename }) => filename === 'pve-ssl.pem')
  const repositories = readings.nodeRepositories.read.get(name)?.value
  const second = typeof config?.ring1_addr === 'string' ? names.address(config.ring1_addr) : null
  const isOff = row.state === 'offline' || row.ghost
  return withoutEmptyValues({
    name: names.name('node', name),
    ...(row.ghost && { member: false }),
    id: row.nodeId,
    votes: row.votes,
    ip: row.address === null ? null : names.address(row.address),
    secondIp: second,
    ...(isOff && {
      offFor: Math.max(1, now - (source.clusterState().memory.presence.get(name)?.since ?? now - someTime)),
    }),
    uptime: row.startedAt === null ? null : Math.max(0, now - row.startedAt),
    ...(row.maintenance && { maintenanceFor: someTime }),
    cpus: row.cpuMax,
    model: row.cpuModel === null ? null : names.name('cpu', row.cpuModel),
    cpuFlags: status?.cpuinfo?.flags?.split(' ').filter(isKnownFlag).join(' '),
    memory: row.memoryMax,
    ...ownLoad(row, context),
    arc: row.arc,
    swap: row.swapMax,
    swapUsed: row.swapUsed,
    root: row.rootMax,
    rootUsed: row.rootUsed,
    manager:
      row.version !== null && /^[\d.]+$/.test(row.version) ? `pve-manager/${row.version}/0000000000000000` : null,
    kernel: kernelIn(row.kernel ?? ''),
    kernels: packages?.flatMap(({ Package, CurrentState }) =>
      CurrentState === 'Installed'
        ? (kernelIn(/^(?:proxmox|pve)-kernel-(.*?)(?:-signed)?$/.exec(Package)?.[1]) ?? [])
        : [],
    ),
    services: servicesOf(row, context),
    disks: disks?.map(({ devpath, size = 0, type, model, serial, used, health, wearout }) =>
      withoutEmptyValues({
        devpath: /^\/dev\/(sd[a-z]{1,2}|nvme\d{1,2}n\d{1,2}|vd[a-z])$/.test(devpath)
          ? devpath
          : names.name('folder', devpath),
        size,
        type: keepIfKnown(type, ['ssd', 'hdd', 'nvme', 'usb']),
        model: model === undefined ? null : names.name('disk', model),
        serial: serial === undefined || serial === 'unknown' ? null : names.name('disk', `serial ${serial}`),
        used: keepIfKnown(used, ['ZFS', 'LVM', 'mounted', 'partitions', 'ext4', 'xfs', 'BIOS boot', 'EFI']),
        health: keepIfKnown(health, ['PASSED', 'OK', 'FAILED', 'UNKNOWN']),
        wearout: typeof wearout === 'number' ? wearout : null,
      }),
    ),
    zfs: pools?.map(({ name: pool, health, size = 0, alloc = 0, frag, errors, scan, devices }) =>
      withoutEmptyValues({
        name: names.name('zfs-pool', pool),
        size,
        alloc,
        frag,
        scrubAge: scrubAgeOf(scan, now),
        health: keepIfKnown(health, zfsStates),
        errors: /^\d+ data errors?/.exec(errors ?? '')?.[0],
        children: devices?.map(({ state, errors: cksum }, at) => ({
          name: `disk${at}`,
          state: keepIfKnown(state, zfsStates) ?? 'AVAIL',
          cksum,
        })),
      }),
    ),
    thinPools: thin?.map((pool) => ({
      lv: names.name('volume-group', pool.lv),
      vg: names.name('volume-group', pool.vg),
      size: pool.lv_size ?? 0,
      used: pool.used ?? 0,
      metadataSize: pool.metadata_size ?? 0,
      metadataUsed: pool.metadata_used ?? 0,
    })),
    network: network?.interfaces.map((iface, index) => writeInterface(iface, index, names)),
    networkChanges: network && changesOf(network, names),
    repositories: repositories && repositoriesOf(repositories),
    subscription: subscriptionOf(name, context),
    certificateDays: certificate?.notafter === undefined ? null : round((certificate.notafter - now) / 86_400),
    // The file is private, so only its fault is copied.
    ...(hosts && addressesInHostsFile(hosts.data, name).length === 0 && { hosts: '127.0.0.1 localhost\n' }),
    timezone: time && names.name('timezone', time.timezone),
    // A difference of a second or two comes from the request itself.
    clockAhead: time && Math.abs(time.time - time.askedAt) > 2 ? time.time - time.askedAt : null,
  })
}

/** The load of a node without its guests, so that both together give the real metrics. */
function ownLoad({ name, cpu, cpuMax, memory }: NodeRow, { guests }: Context): WorldEntry {
  const here = guests.filter(({ node, state }) => node === name && state !== 'stopped')
  const busy = here.reduce((sum, guest) => sum + (guest.cpu ?? 0) * (guest.cpuMax ?? 0), 0)
  const used = here.reduce((sum, guest) => sum + (guest.memory ?? 0), 0)
  return {
    cpu: cpu === null || !cpuMax ? null : Math.max(0.01, round(cpu - busy / cpuMax)),
    ownMemory: memory === null ? null : Math.max(512 * 1024 ** 2, memory - used),
  }
}

const ownServices =
  /^(chrony|corosync|cron|ksmtuned|lxcfs|postfix|proxmox-firewall|pve-cluster|pve-firewall|pve-ha-crm|pve-ha-lrm|pvedaemon|pvefw-logger|pveproxy|pvescheduler|pvestatd|qmeventd|spiceproxy|sshd|syslog|systemd-journald|systemd-timesyncd)$/

function servicesOf({ name: node, unknown }: NodeRow, { source, readings }: Context): WorldEntry | null {
  const reported = (readings.nodeServices.read.get(node)?.value ?? []).flatMap(
    (service): [name: string, state: string][] => {
      if (!ownServices.test(service.service)) return []
      const isFailed = service.state === 'failed' || service['active-state'] === 'failed'
      if (isServiceDown(service)) return [[service.service, isFailed ? 'failed' : 'dead']]
      // A service that is not installed or not wanted stays as in a new installation.
      return service.state === 'running' ? [[service.service, 'running']] : []
    },
  )
  // A node without one of these two services cannot return the list.
  const notAsked = source.clusterState().quorum.views.find((view) => view.node === node)?.notAsked
  const gone = notAsked === 'no-file-system' ? 'pve-cluster' : notAsked === 'no-daemon' ? 'pvedaemon' : null
  const found = readings.pvestatd.read.get('*')?.value.find((entry) => entry.node === node)
  const silent = (found ? !found.runs : unknown === 'statistics-stalled') ? 'pvestatd' : null
  const services = Object.fromEntries([
    ...reported,
    ...[gone, silent].flatMap((service) => (service === null ? [] : [[service, 'dead'] as const])),
  ])
  return Object.keys(services).length === 0 ? null : services
}

function writeInterface(iface: NetworkInterface, index: number, names: Anonymizer): WorldEntry {
  const named = (text: string | undefined) =>
    text?.replaceAll(/[^\s,;]+/g, (token) => (token === 'none' ? token : anonymizeInterfaceName(token, names)))
  const address = (text: string | undefined) => (text === undefined ? null : names.address(text))
  return withoutEmptyValues({
    iface: anonymizeInterfaceName(iface.iface, names),
    type: /^[A-Za-z]{2,12}$/.test(iface.type) ? iface.type : 'unknown',
    active: iface.active,
    exists: iface.exists,
    autostart: iface.autostart,
    method: keepIfKnown(iface.method, methods),
    method6: keepIfKnown(iface.method6, methods),
    address: address(iface.address),
    cidr: address(iface.cidr),
    gateway: address(iface.gateway),
    address6: address(iface.address6),
    bridge_ports: named(iface.bridge_ports),
    bridge_vlan_aware: iface.bridge_vlan_aware,
    slaves: named(iface.slaves),
    'vlan-raw-device': named(iface['vlan-raw-device']),
    mtu: iface.mtu,
    priority: index + 3,
  })
}
const methods = ['static', 'manual', 'dhcp', 'auto', 'loopback']

/** `eno1.50` is a VLAN on `eno1`. */
export function anonymizeInterfaceName(text: string, names: Anonymizer): string {
  const [, card = text, tag = ''] = /^(.+?)((?:\.\d{1,4})|(?::\d{1,3}))?$/.exec(text) ?? []
  return `${names.name('interface', card)}${tag}`
}

/** Only which interfaces have pending changes. */
function changesOf({ interfaces, changes }: NodeNetwork, names: Anonymizer): string | null {
  if (changes === null || changes === '') return null
  const named = new Set(changes.split(/[\s:]+/))
  const lines = interfaces
    .filter(({ iface }) => named.has(iface))
    .map(({ iface }) => anonymizeInterfaceName(iface, names))
  return [
    '--- /etc/network/interfaces',
    '+++ /etc/network/interfaces.new',
    `@@ -1,1 +1,${lines.length + 1} @@`,
    ...(lines.length > 0 ? lines.map((iface) => `+iface ${iface} inet manual`) : ['+# changed']),
    '',
  ].join('\n')
}

function repositoriesOf({ 'standard-repos': standard, files, errors }: Repositories): WorldEntry | null {
  if (standard.length === 0 && files.length === 0 && errors.length === 0) return null
  const all = files.flatMap(({ repositories }) => repositories)
  /** PVE recognises only its own servers as "standard"; a mirror is recognised by its content. */
  const on = (handle: string, component: RegExp) => {
    const mirrors = all.filter(({ Components }) => Components?.some((candidate) => component.test(candidate)))
    const isOn =
      standard.find((repository) => repository.handle === handle)?.status === 1 ||
      mirrors.some((mirror) => mirror.Enabled !== 0)
    return isOn || mirrors.length > 0 ? isOn : null
  }
  const debian = all.find(
    (repository) =>
      repository.Enabled !== 0 && repository.URIs?.some((uri) => /^https?:\/\/[\w.]*debian\.org\//.test(uri)),
  )
  return withoutEmptyValues({
    enterprise: on('enterprise', /^pve-enterprise$/),
    noSubscription: on('no-subscription', /^pve-no-subscription$/),
    test: on('test', /^pve-?test$/),
    debianSuite: keepIfKnown(debian?.Suites?.[0], [
      'bullseye',
      'bookworm',
      'trixie',
      'forky',
      'stable',
      'testing',
      'sid',
    ]),
    ...(errors.length > 0 && {
      broken: errors.map((_, index) => ({
        path: `/etc/apt/sources.list.d/broken-${index + 1}.sources`,
        error: 'could not be read',
      })),
    }),
  })
}

function subscriptionOf(node: string, { readings }: Context): WorldEntry | null {
  const held = readings.nodeSubscription.read.get(node)?.value
  const status = keepIfKnown(held?.status, ['new', 'notfound', 'active', 'invalid', 'expired', 'suspended'])
  if (!held || status === null) return null
  return withoutEmptyValues({
    status,
    level: keepIfKnown(held.level, ['c', 'b', 's', 'p']),
    nextduedate: held.nextduedate !== undefined && /^\d{4}-\d\d-\d\d$/.test(held.nextduedate) ? held.nextduedate : null,
  })
}

/** A release of PVE's own kernel; other names may reveal their owner. */
const kernelIn = (text: string | undefined) => /^\d{1,2}(\.\d{1,3}){1,2}-\d{1,3}-pve$/.exec(text ?? '')?.[0] ?? null

/** The flags that decide a processor's level (x86-64-v2 to v4). */
const flags = new Set(
  `fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pge mca cmov pat pse36 clflush mmx fxsr sse sse2 pni ssse3 fma cx16 sse4_1
  sse4_2 movbe popcnt aes xsave avx f16c lahf_lm abm bmi1 bmi2 avx2 avx512f avx512bw avx512cd avx512dq avx512vl vmx svm lm nx
  rdtscp`.split(/\s+/),
)
const isKnownFlag = (flag: string) => flags.has(flag)

export const keepIfKnown = (text: string | undefined, known: readonly string[]) =>
  known.find((name) => name === text) ?? null
const round = (value: number) => Math.round(value * 100) / 100

function scrubAgeOf(text: string | undefined, now: number): number | null {
  const scan = parseZfsScan(text)
  return scan !== 'never' && scan?.at ? Math.max(0, now - scan.at) : null
}
