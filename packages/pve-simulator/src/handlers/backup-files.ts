import { backupsToPrune, parseRetentionRules } from '../guests/retention.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { pruningError } from '../world/backup-server.ts'
import { isSince } from '../world/pve-versions.ts'
import { volumesOn, type Volume } from '../world/storage.ts'
import { offlineError } from './storage/activation.ts'
import { requireStorage } from './storage.ts'

const kindOf = ({ name }: Volume) => (/-lxc-|\/ct\//.test(name) ? 'lxc' : 'qemu')
const hasStandardName = ({ name }: Volume) =>
  /^backup\/(?:vzdump-\w+-\d+-\d{4}_\d\d_\d\d-\d\d_\d\d_\d\d\.[a-z.]+|(?:vm|ct)\/\d+\/.+)$/.test(name)

/** Unlike the list of a storage's content, this also names backups that the caller may not see. */
/** Since 9.3, a preview needs the same privileges as the pruning (pve-storage: src/PVE/API2/Storage/PruneBackups.pm). */
function requirePreviewPrivileges(call: ApiCall, path: string): void {
  if (!isSince('9.3', call.world) || call.may(path, 'Datastore.Allocate')) return
  const vmid = call.number('vmid')
  call.need(path, vmid === undefined ? 'Datastore.Allocate' : 'Datastore.AllocateSpace')
  call.need(`/vms/${vmid}`, 'VM.Backup')
}

async function previewPrune(call: ApiCall) {
  const storage = requireStorage(call)
  requirePreviewPrivileges(call, `/storage/${storage.id}`)
  await call.storageAnswers([storage.id])
  const keep = parseRetentionRules(call.text('prune-backups') ?? String(storage.config['prune-backups'] ?? ''))
  const backups = volumesOn(storage, call.node.name).filter(
    ({ content, vmid }) => content === 'backup' && (call.number('vmid') ?? vmid) === vmid,
  )
  if (backups.length > 0 && pruningError(storage)) throw serverError('error pruning backups - check log')
  const groups = Map.groupBy(backups.filter(hasStandardName), (backup) => `${kindOf(backup)}/${backup.vmid}`)
  const removed = new Set([...groups.values()].flatMap((group) => backupsToPrune(group, keep)))
  return backups.map((backup) => ({
    volid: `${storage.id}:${backup.name}`,
    vmid: storage.type === 'pbs' ? String(backup.vmid) : backup.vmid,
    ctime: backup.ctime,
    type: kindOf(backup),
    mark: backup.protected
      ? 'protected'
      : !hasStandardName(backup)
        ? 'renamed'
        : removed.has(backup)
          ? 'remove'
          : 'keep',
  }))
}

/** pve-storage: src/PVE/Storage.pm, update_volume_attribute */
async function updateAttributes(call: ApiCall): Promise<null> {
  const storage = requireStorage(call)
  const name = call.needed('volume').replace(`${storage.id}:`, '')
  const volumes = volumesOn(storage, call.node.name)
  const volume = volumes.find((candidate) => candidate.name === name)
  const mayAllocate = call.may(`/storage/${storage.id}`, 'Datastore.Allocate')
  if (!mayAllocate) {
    call.need(`/storage/${storage.id}`, 'Datastore.AllocateSpace')
    call.need(`/vms/${volume?.vmid}`, 'VM.Backup')
  }
  await call.storageAnswers([storage.id])
  if (storage.offlineOn.has(call.node.name)) throw serverError(offlineError(storage))
  if (!name.startsWith('backup/')) throw serverError('only backups can have notes')
  // PVE writes the attribute's file without looking for the backup.
  if (!volume) return null
  const limit = Number(storage.config['max-protected-backups'] ?? (mayAllocate ? -1 : 5))
  const count = volumes.filter((candidate) => candidate.vmid === volume.vmid && candidate.protected).length
  if (call.flag('protected') && !volume.protected && limit > -1 && count >= limit)
    throw serverError(`The number of protected backups per guest is limited to ${limit} on storage '${storage.id}'`)
  const { notes: formerNotes, protected: wasProtected, ...rest } = volume
  const notes = call.params.notes === undefined ? formerNotes : call.text('notes')
  const isProtected = call.params.protected === undefined ? wasProtected : call.flag('protected')
  const updated = { ...rest, ...(notes ? { notes } : {}), ...(isProtected && { protected: true }) }
  storage.volumes = storage.volumes.map((candidate) => (candidate === volume ? updated : candidate))
  return null
}

export const backupFileHandlers: Handlers = {
  'GET /nodes/{node}/storage/{storage}/prunebackups': previewPrune,
  'PUT /nodes/{node}/storage/{storage}/content/{volume}': updateAttributes,
}
