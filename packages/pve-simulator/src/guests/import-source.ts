import type { ApiCall } from '../protocol/context.ts'
import { badParamsError, permissionError, serverError } from '../protocol/errors.ts'
import { drivesOf } from '../world/guest.ts'
import { isFileBased, type Volume, allowsContent } from '../world/storage.ts'

const gib = 1024 ** 3

/** Splits a source such as `local:import/x.ova/disk1.vmdk` into the storage, the file and the disk inside it. */
function parse(source: string): { storage: string; file: string; member: string | undefined } {
  const [storage = '', name = ''] = source.split(/:(.*)/)
  const [, file = name, member] = /^(import\/[^/]+\.ova)\/(.+)$/.exec(name) ?? []
  return { storage, file, member }
}

const volumeOf = (call: ApiCall, source: string): Volume | undefined => {
  const { storage, file } = parse(source)
  return call.world.storages.get(storage)?.volumes.find((volume) => volume.name === file)
}

const ownerOf = (call: ApiCall, source: string) =>
  [...call.world.guests.values()].find(({ config }) => drivesOf(config).some(({ volid }) => volid === source))

/** Checks that PVE makes before the task begins (qemu-server: src/PVE/API2/Qemu.pm). */
export function checkImportSource(call: ApiCall, key: string, source: string): void {
  const { storage: id, member } = parse(source)
  const type = /:(iso|vztmpl|backup|snippets)\//.exec(source)?.[1]
  if (type !== undefined)
    throw badParamsError({ [key]: `${source} has wrong type '${type}' - needs to be 'images' or 'import'` })
  const owner = ownerOf(call, source)
  if (owner && !call.may(`/vms/${owner.vmid}`, 'VM.Clone')) throw permissionError(`/vms/${owner.vmid}, VM.Clone`)
  if (member === undefined) return
  const given = call.text('import-working-storage')
  const place = call.world.storage(given ?? id)
  if (!isFileBased(place) || !allowsContent(place, 'images'))
    throw badParamsError({
      [given === undefined ? key : 'import-working-storage']:
        `import working storage '${place.id}' does not support 'images' content type or is not file based.`,
    })
}

/** Returns the size of an imported disk. Throws the error of PVE's task if the source cannot be copied. */
export function importSourceSize(call: ApiCall, source: string, log: (line: string) => void): number {
  const owner = ownerOf(call, source)
  if (owner) {
    if (owner.node !== call.node.name)
      throw new Error(`cannot import from '${source}' - owner VM ${owner.vmid} not on local node`)
    return drivesOf(owner.config).find(({ volid }) => volid === source)?.size ?? gib
  }
  const volume = volumeOf(call, source)
  if (!volume && !source.startsWith('/')) throw new Error(`failed to stat '/var/lib/vz/${parse(source).file}'`)
  const { member } = parse(source)
  if (member !== undefined) {
    log(`extracting ${source}`)
    const disk = Object.values(applianceIn(volume?.name ?? '').disks).find(({ file }) => file === member)
    if (!disk) throw new Error(`error during extraction: tar: ${member}: Not found in archive`)
    return disk.size
  }
  return virtualSize(volume)
}

/** The virtual size of a disk image, which is larger than its file. */
export const virtualSize = (volume: Volume | undefined): number =>
  volume?.image?.virtualBytes ?? Math.ceil((volume?.size ?? gib) / 1024 ** 2) * 1024 ** 2 * 3

/** Derives an appliance's content from its name, which may contain `win`, `efi` or `two-disks`. */
function applianceIn(name: string) {
  const stem = name.replace(/^import\//, '').replace(/\.ova$/, '')
  const isWindows = stem.includes('win')
  const disk = (at: number) => ({
    file: stem.startsWith('haos') ? 'home-assistant.vmdk' : `${stem}-disk${at}.vmdk`,
    size: 32 * gib,
  })
  return {
    args: {
      boot: 'order=scsi0',
      name: stem.replaceAll(/[^A-Za-z0-9.-]/g, ''),
      ostype: isWindows ? 'win11' : 'l26',
      memory: '4096',
      cores: '2',
      ...(/efi|haos/.test(stem) ? { bios: 'ovmf' } : {}),
    },
    disks: { scsi0: disk(1), ...(stem.includes('two-disks') ? { scsi1: disk(2) } : {}) },
    card: isWindows ? 'e1000e' : 'vmxnet3',
  }
}

/** Returns the import metadata of an appliance (pve-storage: src/PVE/Storage/DirPlugin.pm, get_import_metadata). */
export function importMetadata(call: ApiCall): Record<string, unknown> {
  const storage = call.world.storage(call.needed('storage'))
  const name = call.needed('volume')
  if (name.startsWith(`${storage.id}:`)) throw serverError(`unable to parse directory volume name '${name}'`)
  const volume = storage.volumes.find((candidate) => candidate.name === name)
  if (!name.startsWith('import/')) throw serverError(`invalid content type '${name.split('/')[0] ?? ''}'`)
  if (!name.endsWith('.ova')) throw serverError('invalid format')
  if (!volume) throw serverError(`command 'tar -xO --wildcards' failed: exit code 2`)
  const { args, disks, card } = applianceIn(name)
  const found = Object.entries(disks).map(([key, { file, size }]) => [
    key,
    { volid: `${storage.id}:${name}/${file}`, size },
  ])
  return {
    type: 'vm',
    source: name,
    'create-args': args,
    disks: { ...Object.fromEntries(found), ...('bios' in args ? { efidisk0: 1 } : {}) },
    net: { net0: { model: card } },
    warnings: [
      { type: 'ova-needs-extracting' },
      ...('bios' in args ? [{ type: 'efi-state-lost', key: 'bios', value: 'ovmf' }] : []),
    ],
  }
}
