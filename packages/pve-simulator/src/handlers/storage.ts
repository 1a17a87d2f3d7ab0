import { offlineError, poolError } from './storage/activation.ts'
import { storageDigestOf } from '../guests/digest.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { shuffled } from '../sim/random.ts'
import { listingError } from '../world/backup-server.ts'
import { allocatedDrives } from '../world/guest.ts'
import { reportedTotalBytes, reportedUsedBytes, thinPoolOf } from '../world/space.ts'
import { availableBytesOn, isFileBased, isOnNode, volumesOn, type Storage, allowsContent } from '../world/storage.ts'

type Row = Record<string, unknown>

const readable = (call: ApiCall, storage: Storage): boolean =>
  call.may(`/storage/${storage.id}`, 'Datastore.Audit', 'Datastore.AllocateSpace')

/** Lists come from a Perl hash, so their order is random. */
const contentText = (storage: Storage): string => shuffled(storage.content.split(',')).join(',')

function configRow(storage: Storage, all: readonly Storage[]): Row {
  return {
    storage: storage.id,
    type: storage.type,
    content: contentText(storage),
    digest: storageDigestOf(all),
    ...storage.config,
    ...(storage.shared ? { shared: 1 } : {}),
    ...(storage.disabled ? { disable: 1 } : {}),
    ...(storage.nodes === undefined ? {} : { nodes: storage.nodes.join(',') }),
  }
}

const index = (call: ApiCall): Row[] => {
  const all = [...call.world.storages.values()]
  return all.filter((storage) => readable(call, storage)).map((storage) => configRow(storage, all))
}

function figures(call: ApiCall, storage: Storage): Row {
  const active = !storage.offlineOn.has(call.node.name) && !storage.disabled
  const used = active ? reportedUsedBytes(storage, call.node) : 0
  const total = active ? reportedTotalBytes(storage, call.node) : 0
  return {
    type: storage.type,
    content: contentText(storage),
    shared: storage.shared ? 1 : 0,
    enabled: storage.disabled ? 0 : 1,
    active: active ? 1 : 0,
    total,
    used,
    avail:
      total > 0 && storage.type !== 'lvmthin' ? availableBytesOn(storage, call.node.name) : Math.max(0, total - used),
  }
}

/**
 * PVE queries all of a node's storages even if only one is requested, so a hanging storage blocks the response and a
 * worker.
 */
async function askAll(call: ApiCall, contents: readonly string[] = []) {
  const selected = [...call.world.storages.values()].filter(
    (storage) =>
      isOnNode(storage, call.node.name) &&
      !storage.disabled &&
      (contents.length === 0 || contents.some((candidate) => allowsContent(storage, candidate))),
  )
  await call.storageAnswers(selected.map(({ id }) => id))
}

async function onNode(call: ApiCall): Promise<Row[]> {
  const wanted = call.text('storage')
  const contents = call.list('content')
  const here = [...call.world.storages.values()].filter(
    (storage) =>
      isOnNode(storage, call.node.name) &&
      readable(call, storage) &&
      (wanted === undefined || storage.id === wanted) &&
      (contents.length === 0 || contents.some((candidate) => allowsContent(storage, candidate))) &&
      !(call.flag('enabled') && storage.disabled),
  )
  await askAll(call, contents)
  return here.map((storage) => {
    const row: Row = { storage: storage.id, ...figures(call, storage) }
    if (Number(row.total) > 0) row.used_fraction = Number(row.used) / Number(row.total)
    return call.flag('format')
      ? {
          ...row,
          formats: { supported: ['qcow2', 'raw', 'subvol', 'vmdk'], default: 'raw' },
          format: [{ raw: 1, qcow2: 1, vmdk: 1, subvol: 1 }, 'raw'],
        }
      : row
  })
}

async function status(call: ApiCall): Promise<Row> {
  const storage = call.world.storages.get(call.needed('storage'))
  if (!storage || !isOnNode(storage, call.node.name)) throw badParamsError({ storage: 'No such storage.' })
  await askAll(call)
  return figures(call, storage)
}

export function requireStorage(call: ApiCall): Storage {
  const storage = call.world.storage(call.needed('storage'))
  if (!isOnNode(storage, call.node.name))
    throw serverError(`storage '${storage.id}' is not available on node '${call.node.name}'`)
  if (storage.disabled) throw serverError(`storage '${storage.id}' is disabled`)
  return storage
}

async function content(call: ApiCall): Promise<Row[]> {
  const storage = requireStorage(call)
  await call.storageAnswers([storage.id])
  if (thinPoolOf(storage, call.node)?.fault === 'damaged') {
    const pool = `${storage.config.vgname}/${storage.config.thinpool}`
    throw serverError(
      `activating LV '${pool}' failed:   Check of pool ${pool} failed (status:64). Manual repair required!`,
    )
  }
  if (storage.offlineOn.has(call.node.name)) throw serverError(poolError(storage, call.node) ?? offlineError(storage))
  const wanted = call.text('content')
  const refusal =
    storage.type === 'pbs' && (wanted ?? 'backup') === 'backup' && listingError(storage, call.number('vmid'))
  if (refusal) throw serverError(refusal)
  const vmid = call.number('vmid')
  const disks = images(call, storage)
  const attached = new Set(disks.map(({ volid }) => volid))
  const rows = [...files(call, storage).filter(({ volid }) => !attached.has(volid)), ...disks]
  return rows.filter(
    (row) =>
      (wanted === undefined || row.content === wanted) &&
      (vmid === undefined || row.vmid === undefined || row.vmid === vmid),
  )
}

/**
 * Whether the caller may see a backup. Inaccessible volumes are omitted silently (pve-storage: src/PVE/Storage.pm,
 * check_volume_access).
 */
const maySeeBackup = (call: ApiCall, { id }: Storage, vmid: number | undefined): boolean =>
  call.may(`/storage/${id}`, 'Datastore.Allocate') ||
  (vmid !== undefined && call.may(`/storage/${id}`, 'Datastore.AllocateSpace') && call.may(`/vms/${vmid}`, 'VM.Backup'))

function files(call: ApiCall, storage: Storage): Row[] {
  const shown = volumesOn(storage, call.node.name).filter(
    ({ content: kind, vmid }) => kind !== 'backup' || maySeeBackup(call, storage, vmid),
  )
  return shown.map((volume) => ({
    volid: `${storage.id}:${volume.name}`,
    content: volume.content,
    format: volume.format,
    size: volume.size,
    ctime: volume.ctime,
    ...(volume.vmid === undefined ? {} : { vmid: volume.vmid }),
    ...(volume.content === 'backup' ? { subtype: /-lxc-|\/ct\//.test(volume.name) ? 'lxc' : 'qemu' } : {}),
    ...(volume.notes === undefined ? {} : { notes: volume.notes.split('\n')[0] }),
    ...(volume.protected ? { protected: 1 } : {}),
    ...(volume.encrypted === undefined ? {} : { encrypted: volume.encrypted }),
    ...(volume.verification === undefined ? {} : { verification: volume.verification }),
    ...(volume.used === undefined ? {} : { used: volume.used }),
  }))
}

/** Returns a linked clone's base volume. In `local:9000/base-…/9010/vm-…`, the second volume is based on the first. */
const parentOf = (volid: string): string | null => {
  const [folder = '', base = '', own] = volid.slice(volid.indexOf(':') + 1).split('/')
  return own === undefined ? null : `../${folder}/${base}`
}

/** A ZFS volume has no time of creation. In `tank:base-9000-disk-0/vm-101-disk-0`, the second is a clone of the first. */
function datasetFields(volid: string): Row {
  const [name, base] = volid
    .slice(volid.indexOf(':') + 1)
    .split('/')
    .toReversed()
  return {
    name,
    parent: base === undefined ? null : `${base}@__base__`,
    ...(/^(?:sub|base)vol-/.test(name ?? '') && { format: 'subvol' }),
  }
}

/** Finds the disks of guests by their configurations. */
function images(call: ApiCall, storage: Storage): Row[] {
  return [...call.world.guests.values()]
    .filter((guest) => storage.shared || call.world.hasDisks(call.node.name, guest))
    .flatMap((guest) =>
      allocatedDrives(guest)
        .filter((drive) => drive.storage === storage.id && !drive.volid.includes('iso/'))
        .map((drive) => ({
          volid: drive.volid,
          content: guest.type === 'lxc' ? 'rootdir' : 'images',
          vmid: guest.vmid,
          size: drive.size || 4 * 1024 ** 2,
          format: drive.volid.endsWith('.qcow2') ? 'qcow2' : 'raw',
          ...(storage.type === 'zfspool' ? datasetFields(drive.volid) : { ctime: Math.floor(guest.createdAt / 1e3) }),
          ...(isFileBased(storage)
            ? {
                used: Math.floor(drive.size * guest.diskUsed),
                parent: parentOf(drive.volid),
              }
            : {}),
        })),
    )
}

const at = '/nodes/{node}/storage/{storage}'

export const storageHandlers: Handlers = {
  'GET /storage': index,
  'GET /storage/{storage}': (call) =>
    configRow(call.world.storage(call.needed('storage')), [...call.world.storages.values()]),
  'GET /nodes/{node}/storage': onNode,
  [`GET ${at}`]: () => ['content', 'status', 'rrddata', 'download-url', 'upload'].map((subdir) => ({ subdir })),
  [`GET ${at}/status`]: status,
  [`GET ${at}/content`]: content,
}
