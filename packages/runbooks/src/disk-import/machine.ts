import { printBootOrder } from '@steward/pve-format'
import { fixedBootOrder } from '../guest/config/boot-order.ts'
import {
  bootBusOf,
  formatOptionFor,
  freeSlots,
  isWindows,
  defaultDiskOptions,
  type Bus,
} from '../guest/config/slots.ts'
import { downloadedVolume, volidOf } from '../storage/files.ts'
import { chooseCpuType } from '../template/read.ts'
import { text, type Output, type ActText } from '../text.ts'
import { firmwareFor } from './firmware.ts'
import type { ImportInput } from './input.ts'
import { chosenCatalogueSystem, type ImportReadings } from './read.ts'

function busFor(input: ImportInput, { config }: ImportReadings): Bus {
  const { bus, to, system } = input
  if (bus !== 'auto') return bus
  // An I/O thread for each disk requires a controller for each disk.
  if (chosenCatalogueSystem(input)?.options['scsihw']) return 'virtio'
  if (to === 'new') return system === 'linux' ? 'scsi' : 'sata'
  return bootBusOf(config)
}

/** The slots for the disks, in their order; fewer if the bus is full. */
export function importSlots(input: ImportInput, readings: ImportReadings): string[] {
  return freeSlots(readings.config, busFor(input, readings)).slice(0, readings.disks.length)
}

/** The disks' configuration values, with the source to copy. */
export function importDriveLines(input: ImportInput, readings: ImportReadings): Record<string, ActText> {
  const lines = importSlots(input, readings).map((place, at): [string, ActText] => [
    place,
    text`${input.storage}:0,import-from=${copiedFrom(readings, readings.disks[at]?.volume ?? '')}${formatOptionFor(readings.to?.kind ?? null)}${defaultDiskOptions(place, input.to === 'new' ? undefined : (readings.config['scsihw'] ?? 'lsi'))}`,
  ])
  return Object.fromEntries(lines)
}

/** A file that PVE downloads first may get another name than planned. */
function copiedFrom({ fetched, from }: ImportReadings, volume: string): string | Output {
  const place = fetched && from && { storage: from.storage, content: 'import' as const, file: fetched.file }
  return place && volidOf(place) === volume ? downloadedVolume(place) : volume
}

/** The boot order, with the new disk first. */
export const bootOrderWithDisk = (place: string, { config }: ImportReadings): string =>
  fixedBootOrder({ ...config, [place]: 'new:disk' }, place) ?? printBootOrder([place])

/** The options of a VM that is created for a disk. */
export function importedVmOptions(input: ImportInput, readings: ImportReadings): Record<string, string> {
  const { name = '', system, cores, memory, bridge = '', storage, node = '' } = input
  const { appliance, today } = readings
  const { firmware } = firmwareFor(input, readings)
  const known = chosenCatalogueSystem(input)
  const [first = ''] = importSlots(input, readings)
  // A model for which the system inside has a driver.
  const usual = system === 'linux' ? 'virtio' : 'e1000'
  const cards = appliance && appliance.cards.length > 0 && system !== 'linux' ? appliance.cards : [usual]
  return {
    name,
    ostype: ostypeFor(input, readings),
    cores: String(cores),
    memory: String(memory),
    cpu: chooseCpuType({ image: '', cpu: 'auto', node }, readings.cpus),
    ...(!input.kvm && { kvm: '0' }),
    scsihw: 'virtio-scsi-single',
    boot: printBootOrder([first]),
    ...Object.fromEntries(cards.map((model, at) => [`net${at}`, `${model},bridge=${bridge}`])),
    ...(system === 'linux' && { serial0: 'socket' }),
    ...(firmware !== 'bios' && {
      bios: 'ovmf',
      machine: 'q35',
      efidisk0: `${storage}:1,efitype=4m,pre-enrolled-keys=${firmware === 'secure-boot' ? 1 : 0}`,
    }),
    ...(known?.agent && { agent: '1' }),
    ...(input.onboot && { onboot: '1' }),
    ...known?.options,
    description: `Imported from ${importSourceName(input, readings)}, ${today}`,
  }
}

function ostypeFor({ system }: ImportInput, { appliance }: ImportReadings): string {
  const named = appliance?.system ?? null
  if (system === 'windows') return named !== null && isWindows(named) ? named : 'win11'
  return system === 'linux' ? 'l26' : 'other'
}

/** The displayed name of the import's source: the file, the address, or the guest that has the disk. */
export function importSourceName(
  { from, file = '', disk = '' }: ImportInput,
  { fetched, owner }: ImportReadings,
): string {
  if (from === 'guest') return `${owner?.name ?? '?'} ${disk}`
  return fetched?.file ?? file.slice(file.indexOf('/') + 1)
}
