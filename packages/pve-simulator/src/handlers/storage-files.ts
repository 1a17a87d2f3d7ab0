import { createHash } from 'node:crypto'
import { hasLiveAddress } from '../world/interfaces.ts'
import { requireVolumeAccess } from '../access/guest-permissions.ts'
import { findDiskByVolume, volumePath } from '../guests/files.ts'
import { importMetadata, virtualSize } from '../guests/import-source.ts'
import { isZfs } from '../guests/snapshot-limits.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { takeUploadedFile, verifyImage } from '../protocol/upload-body.ts'
import { downloadedChecksum, findVendorFile, vendorFaultAt } from '../vendors/files.ts'
import { releaseBytes } from '../world/space.ts'
import { pruningError } from '../world/backup-server.ts'
import {
  addUsedBytes,
  isFileBased,
  pathOf,
  availableBytesOn,
  volumesOn,
  type Storage,
  type Volume,
} from '../world/storage.ts'
import { requireStorage } from './storage.ts'

type Row = Record<string, unknown>

const endings: Readonly<Record<string, RegExp>> = {
  iso: /\.(?:iso|img)$/i,
  vztmpl: /\.tar(?:\.(?:gz|xz|zst|bz2))?$/i,
  import: /\.(?:ova|qcow2|raw|vmdk)$/,
}

function checkName(call: ApiCall, kind: string, name: string): void {
  if (kind === 'import' && call.world.older !== undefined)
    throw badParamsError({ content: `value '${kind}' does not have a value in the enumeration 'iso, vztmpl'` })
  // PVE 8 accepts only compressed templates (pve-storage: src/PVE/Storage.pm, VZTMPL_EXT_RE_1).
  const isOldPlain = kind === 'vztmpl' && call.world.pve === '8.4' && /\.tar$/i.test(name)
  if (isOldPlain || !endings[kind]?.test(name))
    throw badParamsError({
      filename: kind === 'import' ? 'invalid filename or wrong extension' : 'wrong file extension',
    })
}

const folders: Readonly<Record<string, string>> = { iso: 'template/iso', vztmpl: 'template/cache', import: 'import' }

function download(call: ApiCall): string {
  const { world, node } = call
  const storage = requireStorage(call)
  const kind = call.needed('content')
  const name = call.needed('filename').replace(/[^A-Za-z0-9_.-]/g, '_')
  if (!isFileBased(storage))
    throw serverError(`can't upload to storage type '${storage.type}', not a file based storage!`)
  call.need(`/storage/${storage.id}`, 'Datastore.AllocateTemplate')
  if (!storage.content.split(',').includes(kind))
    throw serverError(`storage '${storage.id}' is not configured for content-type '${kind}'`)
  checkName(call, kind, name)
  const path = `${pathOf(storage)}/${folders[kind] ?? kind}/${name}`
  const url = call.needed('url')
  return world.tasks.start({ node: node.name, type: 'download', id: name, authid: call.authid }, async (worker) => {
    worker.log(`downloading ${url} to ${path}`)
    const there = storage.volumes.find((volume) => volume.name === `${kind}/${name}`)
    if (there && call.text('checksum') === undefined) throw new Error(`refusing to override existing file '${path}'`)
    const expected = call.text('checksum')
    if (there && expected !== undefined && sumOf(there) !== expected.toLowerCase())
      throw new Error(`checksum mismatch: got '${sumOf(there)}' != expect '${expected}', aborting`)
    if (there)
      return worker.log('calculating checksum of existing file...OK, got correct file already, no need to download')
    const vendor = findVendorFile(url)
    const bytes = vendor?.bytes ?? fileSize
    await fetchFile(call, worker, { url, path, bytes, free: availableBytesOn(storage, node.name) })
    const algorithm = call.text('checksum-algorithm') ?? 'sha256'
    const sum = vendor ? downloadedChecksum(world, vendor, algorithm) : expected
    const isWrong = /^0+$/.test(expected ?? 'x') || (expected !== undefined && sum !== expected)
    if (isWrong) {
      worker.log('calculating checksum...')
      const got = vendor ? sum : 'bc4d48b448409d729d95a5421695386081e2d7cc79c4e486bc33'
      throw new Error(`checksum mismatch: got '${got}' != expect '${expected}'`)
    }
    if (expected !== undefined) worker.log('calculating checksum...OK, checksum verified')
    if (kind === 'import' && name.startsWith('fake'))
      throw new Error(
        `failed to verify file: qemu-img: Could not open '${path}.tmp_dwnl.1057': Image is not in qcow2 format`,
      )
    storage.volumes.push({
      name: `${kind}/${name}`,
      content: kind,
      format: name.split('.').at(-1) ?? 'raw',
      size: bytes,
      ctime: world.seconds(),
      ...(storage.shared ? {} : { node: node.name }),
      sum: (sum ?? hashOf(url)).toLowerCase(),
      ...(vendor ? { image: { virtualBytes: vendor.virtualBytes, agent: vendor.agent } } : {}),
    })
    addUsedBytes(storage, node.name, bytes)
    worker.log(`download of '${url}' to '${path}' finished`)
  })
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')
/** Files that a scenario describes have no checksum, so it is made from their name. */
const sumOf = ({ name, sum }: Volume): string => sum ?? hashOf(name)

function upload(call: ApiCall): string {
  const { world, node } = call
  const storage = requireStorage(call)
  const kind = call.needed('content')
  const name = call
    .needed('filename')
    .replace(/^.*[/\\]/, '')
    .replace(/[^A-Za-z0-9_.-]/g, '_')
  const temporary = call.needed('tmpfilename')
  const file = takeUploadedFile(temporary)
  if (!isFileBased(storage)) throw serverError(`can't upload to storage type '${storage.type}'`)
  if (!file) throw serverError(`temporary file '${temporary}' does not exist`)
  checkName(call, kind, name)
  if (!storage.content.split(',').includes(kind))
    throw serverError(`storage '${storage.id}' does not support '${kind}' content`)
  return world.tasks.start({ node: node.name, type: 'imgcopy', id: '', authid: call.authid }, async (worker) => {
    worker.log(`starting file import from: ${temporary}`)
    const expected = call.text('checksum')
    if (expected !== undefined && expected !== file.sha256)
      throw new Error(`checksum mismatch: got '${file.sha256}' != expect '${expected}'`)
    if (expected !== undefined) worker.log('calculating checksum...OK, checksum verified')
    const image = kind === 'vztmpl' ? undefined : verifyImage(name, temporary, file)
    worker.log(`target node: ${node.name}`)
    worker.log(`target file: ${pathOf(storage)}/${folders[kind] ?? kind}/${name}`)
    worker.log(`file size is: ${file.bytes}`)
    // A copy on the same machine, at 400 MB per second.
    await worker.sleep(Math.min(60, file.bytes / 4e8))
    const free = availableBytesOn(storage, node.name)
    if (file.bytes > free) throw new Error(`import failed: cp: error writing '${name}': No space left on device`)
    // The upload replaces a file of this name.
    storage.volumes = storage.volumes.filter((volume) => volume.name !== `${kind}/${name}`)
    storage.volumes.push({
      name: `${kind}/${name}`,
      content: kind,
      format: name.split('.').at(-1) ?? 'raw',
      size: file.bytes,
      ctime: world.seconds(),
      ...(storage.shared ? {} : { node: node.name }),
      ...(file.sha256 === undefined ? {} : { sum: file.sha256 }),
      ...(image && { image: { virtualBytes: image.virtualBytes, agent: false } }),
    })
    addUsedBytes(storage, node.name, file.bytes)
    worker.log(`finished file import successfully`)
  })
}

const fileSize = 345_000_000

interface Download {
  readonly url: string
  readonly path: string
  readonly bytes: number
  readonly free: number
}

/** The simulator downloads nothing. Addresses with `nope` are not found, and port 9999 refuses connections. */
async function fetchFile(
  call: ApiCall,
  worker: { log(line: string): void; sleep(seconds: number): Promise<void> },
  { url, path, bytes, free }: Download,
): Promise<void> {
  const stamp = (): string => new Date(call.world.now()).toISOString().slice(0, 19).replace('T', ' ')
  worker.log(`--${stamp()}--  ${url}`)
  const host = /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? url
  const trouble = vendorFaultAt(call.world, url)
  if (host.endsWith(':9999') || trouble === 'away')
    throw new Error(`download failed: Connecting to ${host}... failed: Connection refused.`)
  worker.log(`Connecting to ${host}... connected.`)
  worker.log(`HTTP request sent, awaiting response... ${url.includes('nope') ? '404 File not found' : '200 OK'}`)
  if (url.includes('nope')) {
    worker.log(`${stamp()} ERROR 404: File not found.`)
    throw new Error('download failed: exit code 8')
  }
  const mib = Math.round(bytes / 1024 ** 2)
  worker.log(`Length: ${bytes} (${mib}M) [application/octet-stream]`)
  worker.log(`Saving to: '${path}.tmp_dwnl.1045'`)
  // Downloads from the same machine are as fast as the disk.
  const near = /^https?:\/\/(?:127\.|localhost)/.test(url)
  for (let percent = 10; percent <= 100; percent += 10) {
    await worker.sleep(near ? 0.01 : trouble === 'slow' ? 20 : 1)
    if ((bytes * percent) / 100 > free) {
      worker.log(`Cannot write to '${path}.tmp_dwnl.1045' (No space left on device).`)
      throw new Error('download failed: exit code 3')
    }
    worker.log(
      `${String(Math.round((percent * mib * 1024) / 100)).padStart(6)}K ........ ........ ........ ........ ${String(percent).padStart(3)}% ${(mib / 10).toFixed(1)}M ${(100 - percent) / 10}s`,
    )
    if (trouble === 'broken' && percent === 50) throw new Error('download failed: exit code 4')
  }
  worker.log(`${stamp()} (${(mib / 10).toFixed(1)} MB/s) - '${path}.tmp_dwnl.1045' saved [${bytes}/${bytes}]`)
}

async function urlMetadata(call: ApiCall): Promise<Row> {
  const url = call.needed('url')
  const host = /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? ''
  const node = [...call.world.outer.nodes.values()].find(
    (other) =>
      host === `${other.ip}:8006` || (host.endsWith(':8006') && hasLiveAddress(other, host.replace(':8006', ''))),
  )
  if (node) {
    if (!node.apiOpen || !call.world.linked(call.node, node))
      throw serverError(`invalid server response: '500 Can't connect to ${host} (No route to host)'`)
    return { mimetype: 'text/html', size: 2340 }
  }
  if (host.endsWith(':9999') || vendorFaultAt(call.world, url) === 'away')
    throw serverError(`invalid server response: '500 Can't connect to ${host} (Connection refused)'`)
  // An SSH server sends a greeting, which PVE accepts as an answer.
  if (host.endsWith(':22')) return {}
  // A qnetd waits for more data, so PVE waits until the timeout.
  if (host.endsWith(':5403')) {
    call.onStuck()
    await call.world.scheduler.sleep(180)
    throw serverError("invalid server response: '500 read timeout'")
  }
  if (url.includes('nope')) throw serverError("invalid server response: '404 File not found'")
  return {
    filename: url.split('/').at(-1) ?? '',
    size: findVendorFile(url)?.bytes ?? fileSize,
    mimetype: 'application/octet-stream',
  }
}

function volumeOf(call: ApiCall): { storage: Storage; name: string } {
  const storage = requireStorage(call)
  const given = call.needed('volume')
  return { storage, name: given.startsWith(`${storage.id}:`) ? given.slice(storage.id.length + 1) : given }
}

function removeVolume(call: ApiCall): string | null {
  const { storage, name } = volumeOf(call)
  const volume = storage.volumes.find((candidate) => candidate.name === name)
  // PVE does not check whether the file is in use (pve-storage: src/PVE/API2/Storage/Content.pm, delete).
  if (volume?.content === 'backup' && volume.vmid !== undefined) {
    call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
    call.need(`/vms/${volume.vmid}`, 'VM.Backup')
  } else call.need(`/storage/${storage.id}`, 'Datastore.Allocate')
  if (volume?.protected) throw serverError(`cannot remove protected volume '${storage.id}:${name}'`)
  return call.world.tasks.start(
    {
      node: call.node.name,
      type: 'imgdel',
      id: volume?.vmid === undefined ? storage.id : `${volume.vmid}@${storage.id}`,
      authid: call.authid,
    },
    async (worker) => {
      await worker.sleep(0.5)
      const refusal = pruningError(storage)
      if (refusal) throw new Error(`proxmox-backup-client failed: Error: ${refusal}`)
      storage.volumes = storage.volumes.filter((candidate) => candidate !== volume)
      releaseBytes(storage, call.node, volume?.size ?? 0)
      worker.log(`Removed volume '${storage.id}:${name}'`)
    },
  )
}

function pathOfFile(storage: Storage, name: string): string {
  const [kind = '', file = ''] = name.split('/')
  return folders[kind] === undefined
    ? volumePath(storage, `${storage.id}:${name}`)
    : `${pathOf(storage)}/${folders[kind]}/${file}`
}

async function volumeInfo(call: ApiCall): Promise<Row> {
  const { storage, name } = volumeOf(call)
  const volid = `${storage.id}:${name}`
  requireVolumeAccess(call, volid)
  await call.storageAnswers([storage.id])
  const disk = findDiskByVolume(call.world, call.node.name, volid)
  if (disk) {
    const owner = call.world.guests.get(Number(/-(\d+)-[^/]*$/.exec(volid)?.[1]))
    const used = isZfs(storage) ? Math.floor(disk.size * (owner?.diskUsed ?? 0)) : 0
    return { path: volumePath(storage, volid), size: disk.size || 4 * 1024 ** 2, used, format: 'raw' }
  }
  const volume = volumesOn(storage, call.node.name).find((candidate) => candidate.name === name)
  if (!volume) throw serverError(`volume_size_info on '${volid}' failed - no format\n`)
  return {
    path:
      storage.type === 'pbs'
        ? `pbs://${storage.config.server}:${storage.config.datastore}/${name.replace('backup/', '')}`
        : pathOfFile(storage, name),
    ...(storage.type === 'pbs' && { protected: volume.protected === true }),
    size: volume.content === 'import' || volume.name.endsWith('.img') ? virtualSize(volume) : volume.size,
    used: volume.size,
    format: volume.format,
    ...(volume.notes === undefined ? {} : { notes: volume.notes }),
  }
}

const at = '/nodes/{node}/storage/{storage}'

/** Handlers for uploads to a storage and downloads from a URL. */
export const storageFileHandlers: Handlers = {
  [`GET ${at}/content/{volume}`]: volumeInfo,
  [`GET ${at}/import-metadata`]: importMetadata,
  [`DELETE ${at}/content/{volume}`]: removeVolume,
  [`POST ${at}/download-url`]: download,
  [`POST ${at}/upload`]: upload,
  'GET /nodes/{node}/query-url-metadata': urlMetadata,
}
