import { findImage, formatTemplateNotes, type Firmware } from '@steward/images'
import { withSnippet } from '../cloud-init/snippet.ts'
import { installsAgent } from './first-boot.ts'
import type { ImageSource } from './image-source.ts'
import type { TemplateInput } from './input.ts'
import { chooseCpuType, type TemplateReadings } from './read.ts'

/** PVE requires keys to be percent-encoded, whatever the encoding of the request. */
const encodedKeys = (keys: readonly string[]) => encodeURIComponent(keys.join('\n'))

const firmwareOf = ({ image, firmware }: TemplateInput): Firmware =>
  firmware === 'auto' ? (findImage(image)?.firmware[0] ?? 'bios') : firmware

/**
 * The options of a VM from a cloud image. Its cloud-init drive is on SCSI, where every image finds it, and it has a
 * serial port, without which some images panic after their disk has grown (docs/dev/pve-behaviour.md §10.10).
 */
export function templateVmOptions(
  input: TemplateInput,
  readings: TemplateReadings,
  source: ImageSource,
): Record<string, string> {
  const { name, cores, memory, bridge, vlan, storage, user, keys, dns, domain, upgrade } = input
  const image = findImage(input.image)
  const firmware = firmwareOf(input)
  const byClones = installsAgent(input)
  const cicustom = withSnippet(input.cicustom ?? '', readings.snippet)
  const all = [...new Set([...keys, ...readings.keys])]
  return {
    name,
    ostype: 'l26',
    cores: String(cores),
    memory: String(memory),
    cpu: chooseCpuType(input, readings.cpus),
    ...(!input.kvm && { kvm: '0' }),
    scsihw: 'virtio-scsi-single',
    scsi1: `${storage}:cloudinit`,
    boot: 'order=scsi0',
    serial0: 'socket',
    ...(image?.console === 'serial' && { vga: 'serial0' }),
    ...((image?.agent !== false || byClones) && { agent: '1' }),
    ...(cicustom !== '' && { cicustom }),
    net0: ['virtio', `bridge=${bridge}`, ...(vlan === undefined ? [] : [`tag=${vlan}`])].join(','),
    ipconfig0: 'ip=dhcp',
    ...(firmware !== 'bios' && {
      bios: 'ovmf',
      efidisk0: `${storage}:1,efitype=4m,pre-enrolled-keys=${firmware === 'secure-boot' ? 1 : 0}`,
    }),
    ...(user !== undefined && { ciuser: user }),
    ...(all.length > 0 && { sshkeys: encodedKeys(all) }),
    ...(dns !== undefined && { nameserver: dns }),
    ...(domain !== undefined && { searchdomain: domain }),
    ...((!upgrade || readings.writesUpgrade) && { ciupgrade: upgrade ? '1' : '0' }),
    description: formatTemplateNotes({
      template: name,
      image: source.image,
      name: source.name,
      build: source.build,
      source: source.url ?? input.file ?? '',
      sum: source.sum,
      user: user ?? image?.user ?? null,
      agent: byClones || (image?.agent ?? null),
      created: readings.today,
    }),
  }
}
