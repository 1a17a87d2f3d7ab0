import type { GuestKind } from '@steward/contracts'
import {
  hiddenLine,
  isNetworkKey,
  isOff,
  isOn,
  keptLine,
  memoryIn,
  numbered,
  parseProperty,
  parseStartup,
  settingOf,
} from '@steward/pve-format'
import type { T } from '../messages/index.ts'
import { cloudInitKeys, hasCloudInit } from './cloud-init.ts'
import { isDiskKey } from './disks.ts'
import { machineLines } from './machine.ts'
import { type Config, type ConfigLine, joined, type Writer } from './line.ts'
import { formatSize } from '../format/index.ts'

export type Described = {
  lines: ConfigLine[]
  /** Keys that Steward has no words for: shown as they are. */
  others: { key: string; value: string }[]
}

/** Shown elsewhere on the page, or of no use to a reader. */
const elsewhere = new Set(['name', 'hostname', 'description', 'tags', 'digest', 'lock', 'template', 'parent', 'lxc'])

/** A guest's configuration in words. Every key is either in a line, shown elsewhere, or listed as it is. */
export function describeConfig(config: Config, kind: GuestKind, t: T): Described {
  // Cloud-init has a section of its own, if the VM has a drive for it.
  const used = new Set(kind === 'qemu' && hasCloudInit(config) ? cloudInitKeys(config) : [])
  const lines: ConfigLine[] = []
  const writer: Writer = {
    t,
    config,
    add: (label, value, keys) => {
      if (value === null) return
      for (const key of keys) used.add(key)
      const raw = keys.flatMap((key) => (config[key] === undefined ? [] : [`${key}: ${config[key]}`])).join(' · ')
      lines.push({ id: `${label} ${keys.join(' ')}`, label, value, raw })
    },
  }
  if (kind === 'qemu') machineLines(writer)
  else containerLines(writer)
  startLines(writer)
  const others = Object.entries(config)
    .filter(([key]) => !used.has(key) && !elsewhere.has(key) && !isDiskKey(key, kind) && !isNetworkKey(key))
    .map(([key, value]) => ({ key, value: String(value) }))
    .toSorted((a, b) => a.key.localeCompare(b.key))
  return { lines, others: [...others, ...rawLines(config['lxc'])] }
}

/** PVE sends a container's `lxc.*` lines as a list of pairs, in the order in which LXC applies them. */
function rawLines(pairs: unknown): Described['others'] {
  if (!Array.isArray(pairs)) return []
  return pairs.filter(Array.isArray).map(([key, line]: unknown[]) => ({
    key: String(key),
    value: keptLine(String(key), String(line)) ?? hiddenLine,
  }))
}

const mebi = 1024 ** 2

/** The hardware and options of a container. */
function containerLines({ t, config, add }: Writer): void {
  const cores = config['cores']
  const processor = [
    cores === undefined ? t('guest:cpuAll') : t('guest:cpuCores', { count: Number(cores) }),
    config['cpulimit'] && config['cpulimit'] !== '0' ? t('guest:cpuLimit', { limit: config['cpulimit'] }) : null,
  ]
  add(t('guest:processor'), joined(processor, t), ['cores', 'cpulimit', 'cpuunits'])
  const swap = Number(settingOf(config, 'swap'))
  const memory = [
    formatSize(Number(memoryIn(config)) * mebi),
    swap > 0 ? t('guest:swap', { size: formatSize(swap * mebi) }) : t('guest:noSwap'),
  ]
  add(t('guest:memory'), joined(memory, t), ['memory', 'swap'])
  const system = [config['ostype'] ?? null, config['arch'] ?? null]
  add(t('guest:system'), joined(system, t) || null, ['ostype', 'arch'])
  add(t('guest:isolation'), isOn(config['unprivileged']) ? t('guest:unprivileged') : t('guest:privileged'), [
    'unprivileged',
  ])
  const features = Object.entries(parseProperty(config['features'] ?? '').options)
    .filter(([, value]) => !isOff(value))
    .map(([name, value]) => (isOn(value) ? name : `${name} ${value.replaceAll(';', '/')}`))
  add(t('guest:features'), features.length > 0 ? features.join(t('comma')) : null, ['features'])
  const dns = [config['nameserver'] ?? null, config['searchdomain'] ?? null]
  add(t('guest:dns'), joined(dns, t) || null, ['nameserver', 'searchdomain'])
  const devices = numbered(config, /^dev\d+$/)
  const paths = devices.map((key) => {
    const { first, options } = parseProperty(config[key] ?? '')
    return first ?? options['path'] ?? ''
  })
  add(t('guest:passthrough'), devices.length > 0 ? paths.join(t('comma')) : null, devices)
  add(t('guest:timezone'), config['timezone'] ?? null, ['timezone'])
}

/** Options of VMs and containers alike: start at boot, protection and origin. */
function startLines({ t, config, add }: Writer): void {
  const { order, up, down } = parseStartup(config['startup'])
  const parts = [
    isOn(config['onboot']) ? t('guest:starts') : t('guest:startsNot'),
    order ? t('guest:startOrder', { order }) : null,
    up ? t('guest:startUp', { seconds: up }) : null,
    down ? t('guest:startDown', { seconds: down }) : null,
  ]
  add(t('guest:atStart'), joined(parts, t), ['onboot', 'startup'])
  add(t('guest:protection'), isOn(config['protection']) ? t('guest:protected') : null, ['protection'])
  add(t('guest:hookscript'), config['hookscript'] ?? null, ['hookscript'])
  const meta = parseProperty(config['meta'] ?? '').options
  const created = meta['ctime'] ? new Date(Number(meta['ctime']) * 1000).toISOString().slice(0, 10) : null
  const origin = [created, meta['creation-qemu'] ? `QEMU ${meta['creation-qemu']}` : null]
  add(t('guest:created'), config['meta'] === undefined ? null : joined(origin, t) || null, ['meta'])
  const uuid = parseProperty(config['smbios1'] ?? '').options['uuid']
  add('UUID', uuid ?? null, ['smbios1', 'vmgenid'])
}
