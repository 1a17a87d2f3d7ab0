import { configuredMemoryMib, withOption } from '@steward/pve-format'
import type { Context } from '../context.ts'
import { cardsOf, disksOf } from '../settings.ts'
import type { RepairLabel } from '../text.ts'
import { type RepairBuilder, withValues } from './builders.ts'
import { changeAndStart, startWithout } from './start.ts'

export const startWithoutSetting = (key: string): RepairBuilder => withValues(() => ({ key }), startWithout)

export const startWith = (label: RepairLabel, lines: Readonly<Record<string, string | null>>): RepairBuilder =>
  changeAndStart(label, () => lines)

export const startWithFewerCores = changeAndStart('set-cores-and-start', (config, { values }) => ({
  cores: String(values['max']),
  ...(Number(config['sockets']) > 1 && { sockets: '1' }),
  ...(Number(config['vcpus']) > Number(values['max']) && { vcpus: null }),
}))

/** Rounds down to a usual size (2, 3, 4, 6, 8, 12 GiB and so on), which stays the same while the free memory wavers. */
function usualSizeMib(mib: number): number {
  const step = Math.max(128, 2 ** Math.floor(Math.log2(mib) - 1))
  return Math.floor(mib / step) * step
}

/** The earlier size if that fits; otherwise most of what is free, because QEMU and the node need some too. */
function fittingMemoryMib({ guest, freeMemoryBytes = 0, changedSettings }: Context): number | undefined {
  const freeMib = freeMemoryBytes / 1024 ** 2
  const configured = Number(configuredMemoryMib(guest?.config ?? {}))
  const sizes = [Number(changedSettings?.['memory']), usualSizeMib(freeMib * 0.75)]
  return sizes.find((mib) => mib > 0 && mib < freeMib && mib < configured)
}

export const startWithLessMemory = withValues(
  (context) => ({ mib: fittingMemoryMib(context) }),
  changeAndStart('set-memory-and-start', (config, { values }) => ({
    memory: String(values['mib']),
    ...(Number(config['balloon']) > Number(values['mib']) && { balloon: null }),
  })),
)

/** The CPU type `host` only exists with KVM. */
export const startEmulated = changeAndStart('start-without-kvm-slow', (config) => ({
  kvm: '0',
  ...(/\bhost\b/.test(config['cpu'] ?? '') && { cpu: 'max' }),
}))

export const startWithNodeCpu = changeAndStart('use-supported-cpu-type-and-start', (config) => ({
  cpu: config['kvm'] === '0' ? 'max' : 'host',
}))

export const startWithLatestMachine = changeAndStart('use-installed-version-and-start', ({ machine }) =>
  machine === undefined ? null : { machine: machine.replace(/\bpc-[^,]+/, machine.includes('q35') ? 'q35' : 'pc') },
)

export const startWithoutSnippet = changeAndStart('remove-snippet-and-start', ({ cicustom = '' }, { values }) => ({
  cicustom:
    cicustom
      .split(',')
      .filter((part) => !part.endsWith(`=${values['volume']}`))
      .join(',') || null,
}))

export const startWithBridgeMtu = changeAndStart('use-bridge-mtu-and-start', (config, context) =>
  Object.fromEntries(
    cardsOf(context)
      .filter(({ key }) => key === context.values['key'])
      .map(({ key }) => [key, withOption(config[key] ?? '', 'mtu', null)]),
  ),
)

export const startWithPageCache = changeAndStart('use-cache-write-through-and-start', (config, { values }) => {
  const key = String(values['key'])
  const line = config[key]
  return line === undefined ? null : { [key]: withOption(line, 'cache', 'writethrough') }
})

/** Only helps if the guest needs nothing else from the storage. */
export const ejectFromStorageAndStart = changeAndStart('eject-and-start', (_, context) => {
  const drives = disksOf(context).filter(({ storage }) => storage === context.values['storage'])
  if (!drives.every(({ volume }) => volume.includes(':iso/'))) return null
  return Object.fromEntries(drives.map(({ key }) => [key, 'none,media=cdrom']))
})
