import { whyUnopenable } from '../../guests/backup-config.ts'
import { backupTree, isDirectory, zipOf, type BackupEntry } from '../../guests/backup-files.ts'
import type { ApiCall, Handlers } from '../../protocol/context.ts'
import { ApiError, badParamsError, serverError } from '../../protocol/errors.ts'
import { StreamedBytes } from '../../protocol/serialised.ts'
import type { Volume } from '../../world/storage.ts'

/** Backups for which a node has started the small VM that reads their disks. */
const opened = new WeakSet<Volume>()

/** pve-storage: src/PVE/API2/Storage/FileRestore.pm, and src/PVE/Storage.pm, check_volume_access */
function findBackup(call: ApiCall): Volume {
  const storage = call.world.storage(call.needed('storage'))
  const name = call.needed('volume').replace(`${storage.id}:`, '')
  const vmid = /(?:\/(?:vm|ct)\/|-(?:qemu|lxc)-)(\d+)/.exec(name)?.[1]
  if (!call.may(`/storage/${storage.id}`, 'Datastore.Allocate')) {
    call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
    call.need(`/vms/${vmid}`, 'VM.Backup')
  }
  if (storage.type !== 'pbs') throw badParamsError({ storage: 'Only PBS storages supported for file-restore.' })
  const volume = storage.volumes.find((candidate) => candidate.name === name)
  if (!volume) throw serverError(`snapshot ${name.replace('backup/', '')} does not exist.`)
  return volume
}

const isContainer = ({ name }: Volume) => name.includes('/ct/')

function segmentsOf(call: ApiCall): string[] {
  const path = call.needed('filepath')
  return path === '/' ? [] : Buffer.from(path, 'base64').toString().split('/').filter(Boolean)
}

function entryAt(call: ApiCall, volume: Volume, segments: readonly string[]): BackupEntry | undefined {
  const config = call.world.guests.get(volume.vmid ?? 0)?.config
  let entry: BackupEntry | undefined = backupTree(
    isContainer(volume),
    String(config?.name ?? config?.hostname ?? 'guest'),
  )
  for (const name of segments)
    entry = entry && isDirectory(entry) && Object.hasOwn(entry.entries, name) ? entry.entries[name] : undefined
  return entry
}

async function list(call: ApiCall) {
  const volume = findBackup(call)
  const refusal = whyUnopenable(call.world.storage(call.needed('storage')), volume)
  if (refusal) throw new ApiError(volume.size === 1 ? 404 : 500, refusal)
  const segments = segmentsOf(call)
  if (!isContainer(volume) && segments.length > 0 && !opened.has(volume)) {
    // PVE waits for 25 s, which would only slow down the demo.
    await call.world.scheduler.sleep(3)
    opened.add(volume)
    throw new ApiError(503, 'list not finished in time')
  }
  const found = entryAt(call, volume, segments)
  if (!found || !isDirectory(found)) throw serverError(`failed to lookup '${segments.join('/')}'`)
  return Object.entries(found.entries).map(([name, entry]) => ({
    filepath: Buffer.from(`/${[...segments, name].join('/')}`).toString('base64'),
    text: name,
    leaf: isDirectory(entry) ? 0 : 1,
    ...(Buffer.isBuffer(entry)
      ? { type: 'f', size: entry.length, mtime: volume.ctime - 3600 }
      : { type: isDirectory(entry) ? (entry.isDisk ? 'v' : 'd') : entry }),
  }))
}

/** A task extracts the data into the response. If it fails, the response just ends early. */
function download(call: ApiCall): StreamedBytes {
  const volume = findBackup(call)
  const segments = segmentsOf(call)
  const refusal = whyUnopenable(call.world.storage(call.needed('storage')), volume)
  const entry = refusal ? undefined : entryAt(call, volume, segments)
  const whole = typeof entry !== 'object' ? null : isDirectory(entry) ? zipOf(entry, segments.at(-1) ?? '') : entry
  const isDamaged = volume.verification?.state === 'failed'
  call.world.tasks.start(
    { node: call.node.name, type: 'pbs-download', id: '', authid: call.authid },
    async (worker) => {
      worker.log(`Starting download of file: /${segments.join('/')}`)
      await worker.sleep(0.1)
      if (!whole) throw new Error(refusal ?? 'error opening file')
      if (isDamaged) throw new Error('unable to load chunk - Data blob has wrong CRC checksum.')
    },
  )
  return new StreamedBytes(whole?.subarray(0, isDamaged ? whole.length / 2 : undefined) ?? Buffer.alloc(0))
}

const at = '/nodes/{node}/storage/{storage}/file-restore'

export const fileRestoreHandlers: Handlers = { [`GET ${at}/list`]: list, [`GET ${at}/download`]: download }
