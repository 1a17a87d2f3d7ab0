import { findImage, detectTemplateOrigin } from '@steward/images'
import {
  type ConfigValues,
  isSettingEnabled,
  isPveTrue,
  decodeSshKeys,
  configuredMemoryMib,
  parseCpuType,
  parseDisk,
  parseProperty,
  systemDisk,
} from '@steward/pve-format'
import type { SourceGuest, FieldValue } from '../form/field-types.ts'
import { diskGibOf } from '../guest/config/disk.ts'
import { usesKvm } from '../shared/guest/kvm.ts'
import { snippetVolumes } from '../cloud-init/snippet.ts'
import { agentFile } from '../cloud-init/snippet-file.ts'

/** The settings of an old template as form values. PVE returns everything except the password. */
export function formValuesFromTemplate({ guest, config, guests }: SourceGuest): Record<string, FieldValue> {
  const disk = systemDisk(config) ?? 'scsi0'
  const { bridge, tag } = parseProperty(config['net0'] ?? '').options
  const image = imageOf(config, guest.name)
  const known = {
    ...image,
    node: guest.node,
    storage: parseDisk(disk, config[disk] ?? '').storage,
    name: nextName(guest.name ?? 'template', new Set(guests.map(({ name }) => name))),
    cores: config['cores'],
    memory: config['memory'] && configuredMemoryMib(config),
    // A disk that was too small for its image is not suggested again.
    gib: String(Math.max(Math.ceil(diskGibOf(config[disk]) ?? 0), findImage(image.image)?.minGib ?? 0) || ''),
    bridge,
    vlan: tag,
    firmware: firmwareOf(config, image.image),
    cpu: parseCpuType(config['cpu']) === 'host' ? 'host' : undefined,
    user: config['ciuser'],
    keys: decodeSshKeys(config['sshkeys'] ?? ''),
    // PVE's API cannot read snippets, so the new template uses the same files.
    cicustom: snippetVolumes(config['cicustom']).every((volid) => volid.endsWith(agentFile.name))
      ? undefined
      : config['cicustom'],
    dns: config['nameserver'],
    domain: config['searchdomain'],
  }
  const given = Object.entries(known).filter((entry): entry is [string, string] => Boolean(entry[1]))
  return {
    ...Object.fromEntries(given),
    image: image.image,
    upgrade: isSettingEnabled(config, 'ciupgrade'),
    kvm: usesKvm(config),
  }
}

/** The image that a template was made from; '' if it is not known, so that the user has to choose. */
function imageOf(config: ConfigValues, name: string | null): { image: string; url?: string; file?: string } {
  const { image, source } = detectTemplateOrigin(config['description'] ?? '', name ?? '') ?? {
    image: null,
    source: null,
  }
  if (image !== null) return { image }
  if (source === null) return { image: '' }
  if (/^https?:/.test(source)) return { image: 'url', url: source }
  return /^[\w.-]+:import\//.test(source) ? { image: 'file', file: source } : { image: '' }
}

function firmwareOf(config: ConfigValues, image: string): string {
  const secure = isPveTrue(parseProperty(config['efidisk0'] ?? '').options['pre-enrolled-keys'])
  const firmware = config['bios'] !== 'ovmf' ? 'bios' : secure ? 'secure-boot' : 'uefi'
  return findImage(image)?.firmware[0] === firmware ? 'auto' : firmware
}

/** "debian-13" is followed by "debian-13-2", then "debian-13-3": the number of a release is not a counter. */
function nextName(name: string, taken: ReadonlySet<string | null>): string {
  const [, stem = name, count = '1'] = /^(.*\d)-([2-9])$/.exec(name) ?? []
  for (let next = Number(count) + 1; ; next += 1) if (!taken.has(`${stem}-${next}`)) return `${stem}-${next}`
}
