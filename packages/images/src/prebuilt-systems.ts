import type { Firmware } from './image.ts'
import { parseBuildIndex, type FetchText } from './newest-build.ts'

/** A system that is published as a complete disk and does not use cloud-init: a VM is created from it unchanged. */
export type PrebuiltSystem = {
  id: string
  name: string
  firmware: Firmware
  cores: number
  /** MiB */
  memory: number
  /** The minimum disk size in GiB; null if the image is already large enough. */
  minGib: number | null
  /** Whether the QEMU guest agent is installed. */
  agent: boolean
  /** The port of the web page on which its owner sets it up. */
  setupPort?: number
  /** Settings that differ from other VMs. */
  options: Readonly<Record<string, string>>
  /** The most important thing to know in advance (text `system.trouble-…`). */
  trouble: string
  from: Ready | Packed
  /** When the URLs were last verified. */
  checked: string
}

/** A disk image that PVE can download directly. `disk` is its name inside an .ova file. */
type Ready = { index: string; pattern: RegExp; url: string; disk: string | null }
/** A compressed disk image that PVE cannot unpack, so the user must unpack and upload it. */
type Packed = { page: string }

export const isDirectDownload = (from: PrebuiltSystem['from']): from is Ready => 'url' in from

export const prebuiltSystems: readonly PrebuiltSystem[] = [
  {
    id: 'haos',
    name: 'Home Assistant OS',
    firmware: 'uefi',
    cores: 2,
    memory: 4096,
    minGib: null,
    agent: true,
    setupPort: 8123,
    options: {},
    trouble: 'haos',
    from: {
      index: 'https://version.home-assistant.io/stable.json',
      pattern: /"ova":\s*"(\d+(?:\.\d+)+)"/g,
      url: 'https://github.com/home-assistant/operating-system/releases/download/{version}/haos_ova-{version}.ova',
      disk: 'home-assistant.vmdk',
    },
    checked: '2026-12-18',
  },
  {
    id: 'talos',
    name: 'Talos Linux',
    firmware: 'uefi',
    cores: 2,
    memory: 4096,
    minGib: 10,
    agent: true,
    // The vendor's guide asks for no ballooning, and a CPU type with all of the node's features.
    options: { balloon: '0', cpu: 'host', scsihw: 'virtio-scsi-pci' },
    trouble: 'talos',
    from: {
      index: 'https://factory.talos.dev/versions',
      pattern: /"v(\d+\.\d+\.\d+)"/g,
      // This schematic adds the guest agent.
      url: 'https://factory.talos.dev/image/ce4c980550dd2ab1b17bbf2b08801c7eb59418eafe8f279833297925d67c7515/v{version}/nocloud-amd64.qcow2',
      disk: null,
    },
    checked: '2026-12-18',
  },
  {
    id: 'freebsd',
    name: 'FreeBSD',
    firmware: 'bios',
    cores: 2,
    memory: 2048,
    minGib: null,
    agent: false,
    options: {},
    trouble: 'freebsd',
    from: { page: 'https://download.freebsd.org/releases/VM-IMAGES/' },
    checked: '2026-12-18',
  },
  {
    id: 'openwrt',
    name: 'OpenWrt',
    firmware: 'bios',
    cores: 1,
    memory: 512,
    minGib: null,
    agent: false,
    options: {},
    trouble: 'openwrt',
    from: { page: 'https://downloads.openwrt.org/releases/' },
    checked: '2026-12-18',
  },
]

export const findPrebuiltSystem = (id: string): PrebuiltSystem | null =>
  prebuiltSystems.find((system) => system.id === id) ?? null

/** The newest file, and the name under which PVE stores it. */
export async function findNewestRelease(
  { id }: PrebuiltSystem,
  from: Ready,
  ask: FetchText,
): Promise<{ url: string; file: string; version: string }> {
  const version = parseBuildIndex(from, await ask(from.index)).at(-1)
  if (version === undefined) throw new Error(`no version is listed at ${from.index}`)
  const url = from.url.replaceAll('{version}', version)
  return { url, version, file: `${id}-${version}.${from.disk === null ? 'qcow2' : 'ova'}` }
}
