import type { GuestBackup, StorageRow } from '@steward/contracts'
import { storageId } from '@steward/diagnostics'
import { PveError, type CallReply } from '@steward/pve-client'
import { parseBackupName } from '@steward/pve-format'
import type { VmidReference, VmidReferences } from '@steward/runbooks'
import { isStorageActive } from '@steward/verdicts'
import { AppError } from '../../../../runtime/app-error.ts'
import { clusterWideKey } from '../../../../pve/readers/reading-store.ts'
import type { ReaderContext } from '../reader-context.ts'

export type ReferenceSources = Pick<ReaderContext, 'api' | 'clusterView' | 'may'>

/**
 * Finds what refers to these VMIDs, or to any. PVE's `nextid` only looks at guests. What the user may not read, or
 * cannot now, comes from Steward's last readings.
 */
export async function readVmidReferences(
  sources: ReferenceSources,
  vmids?: readonly number[],
): Promise<VmidReferences> {
  const [files, settings] = await Promise.all([
    readStorages(sources, vmids?.length === 1 ? vmids[0] : undefined),
    readSettings(sources),
  ])
  const isComplete = files.every((storage) => storage.isComplete)
  const tasks = isComplete
    ? []
    : [...sources.clusterView().poller.gathered().backupRuns.read.values()].flatMap(({ value }) => value)
  const backedUp = tasks.flatMap(({ results }) =>
    [...results].flatMap(([vmid, isOk]) => (isOk ? [hidden({ vmid: Number(vmid) })] : [])),
  )
  const found = [...files.flatMap((storage) => storage.found), ...settings, ...backedUp]
  return { found: found.filter(({ vmid }) => vmids?.includes(vmid) ?? true), isComplete }
}

const hidden = ({ vmid }: { vmid: number }): VmidReference => ({ vmid, kind: 'hidden' })

/** Steward itself refuses a call while the node hangs or has too many waiting. */
function nullIfFailed(error: unknown): null {
  if (error instanceof AppError || (error instanceof PveError && error.kind !== 'unauthorized')) return null
  throw error
}

const isUsable = (row?: StorageRow): boolean => row?.unknown === null && isStorageActive(row)

async function readStorages(sources: ReferenceSources, vmid: number | undefined): Promise<VmidReferences[]> {
  const places = new Map<string, StorageRow>()
  for (const row of sources.clusterView().poller.clusterState().storages.values())
    if (
      row.content.some((type) => ['backup', 'images', 'rootdir'].includes(type)) &&
      !isUsable(places.get(storageId(row)))
    )
      places.set(storageId(row), row)
  const byNode = [...Map.groupBy(places.values(), ({ node }) => node).values()].map(async (rows) => {
    const results: VmidReferences[] = []
    // A node takes one slow call at a time, and only a few may wait.
    for (const row of rows) results.push(await readStorage(row, vmid, sources))
    return results
  })
  return (await Promise.all(byNode)).flat()
}

async function readStorage(
  row: StorageRow,
  only: number | undefined,
  { api, clusterView, may }: ReferenceSources,
): Promise<VmidReferences> {
  const { node, storage: name } = row
  const reply = isUsable(row)
    ? await api().call('storageContent', { node, storage: name, vmid: only }).catch(nullIfFailed)
    : null
  const backup = ({
    vmid,
    volid,
    takenAt,
    isProtected,
  }: Pick<GuestBackup, 'vmid' | 'volid' | 'takenAt' | 'isProtected'>): VmidReference => ({
    vmid,
    kind: 'backup',
    name,
    type: parseBackupName(volid)?.kind ?? null,
    takenAt,
    isProtected,
  })
  const found = (reply?.data ?? []).flatMap(
    ({ vmid, volid, content, ctime: takenAt = 0, ...file }): VmidReference[] => {
      if (vmid === undefined) return []
      return [
        content === 'backup'
          ? backup({ vmid, volid, takenAt, isProtected: file.protected === 1 })
          : { vmid, kind: 'volume', name },
      ]
    },
  )
  // PVE silently leaves out other backups (pve-storage: src/PVE/Storage.pm, check_volume_access).
  const seesAll =
    may(`/storage/${name}`, 'Datastore.Allocate') ||
    (may(`/storage/${name}`, 'Datastore.AllocateSpace') && only !== undefined && may(`/vms/${only}`, 'VM.Backup'))
  if ((reply && seesAll) || !row.content.includes('backup')) return { found, isComplete: true }
  const known = clusterView().poller.gathered().backups.listings().get(storageId(row))
  const remembered = (known ?? []).map((file) =>
    (seesAll ? backup : hidden)({ ...file, vmid: file.formerVmid ?? file.vmid }),
  )
  return { found: [...found, ...remembered], isComplete: known !== undefined }
}

async function readSettings({ api, clusterView, may }: ReferenceSources): Promise<VmidReference[]> {
  const [jobs, replications, acl] = await Promise.all([
    api().call('clusterBackup', {}).catch(nullIfFailed),
    api().call('clusterReplication', {}).catch(nullIfFailed),
    api().call('acl', {}).catch(nullIfFailed),
  ])
  const { inputs, versioned } = clusterView().poller.gathered()
  // Without this privilege, PVE only lists the entries that the user may change.
  const seesAcl = acl !== null && may('/access', 'Sys.Audit')
  return [
    ...(jobs ? inJobs(jobs.data) : inJobs(inputs.backupJobs.read.get(clusterWideKey)?.value).map(hidden)),
    ...(replications?.data ?? []).map(({ guest: vmid, id: name }): VmidReference => ({ vmid, kind: 'job', name })),
    ...inAcl(acl?.data),
    ...(seesAcl ? [] : inAcl(versioned.acl.read.get(clusterWideKey)?.value).map(hidden)),
  ]
}

/** An exclusion counts too: the new guest would not be backed up. */
const inJobs = (
  jobs: readonly Pick<CallReply<'clusterBackup'>[number], 'id' | 'vmid' | 'exclude'>[] = [],
): VmidReference[] =>
  jobs.flatMap(({ id: name, vmid = '', exclude = '' }) =>
    (`${vmid},${exclude}`.match(/\d+/g) ?? []).map((listed) => ({ vmid: Number(listed), kind: 'job', name })),
  )

const inAcl = (entries: CallReply<'acl'> = []): VmidReference[] =>
  entries.flatMap(({ path, ugid: name }) => {
    const vmid = /^\/vms\/(\d+)$/.exec(path)?.[1]
    return vmid === undefined ? [] : [{ vmid: Number(vmid), kind: 'permission', name }]
  })
