import type { RebuildStorage } from '@steward/contracts'
import {
  getOwnProperty,
  isPveTrue,
  reportOutput,
  type NodeReport,
  type SavedSettings,
  type StoredSettings,
  allowedContentOf,
} from '@steward/pve-format'
import { disksOf, savedDiskLayout } from '@steward/verdicts/disks'
import { splitCommaList } from '../../access/model/config.ts'
import { block, listChecks, warn } from '../../define-runbook.ts'
import type { StorageConfigNow } from '../../pve-reader.ts'
import type { EntryChange } from '../../resource/entries.ts'
import { say } from '../../say.ts'
import { readStorageConfigs } from '../../storage/config/resource.ts'
import type { Context, Part, StoredCheck } from '../context.ts'
import { editOf, hasMountGuard, settingsToAdd, unsavedKeysOf } from './settings.ts'
import { findRenamedRoot, nameOfSource, presenceOf, sourceOfStorage, type Source } from './sources.ts'
import { planKey } from './keys.ts'
import { listVolumes, locationOf, previewVolumes } from './volumes.ts'

export type StoragePlan = RebuildStorage & {
  source: Source
  path: string | null
  /** PVE only activates it while its file system is mounted. */
  provesMount: boolean
  content: string[]
  freeBytes: number | null
  /** Whether the node will have it. One of the boot disk is empty then. */
  isUsable: boolean
  write: EntryChange | null
  /** The fingerprint of the encryption key that an existing storage gets back. */
  newKey?: string
}
export type SurveyedStorage = StoragePlan & {
  /** null until the node can open the storage. */
  volumes: readonly string[] | null
  /** The disks that were seen on it, also before the node has joined; null if nobody has looked. */
  seen: readonly string[] | null
}

export type Place = { node: string; storages: readonly StoragePlan[] }

export function secretsOf({ settings: { type = '', username }, key }: StorageConfigNow): RebuildStorage['needs'] {
  const hasPassword = ['pbs', 'esxi'].includes(type) || (type === 'cifs' && username !== undefined)
  return hasPassword ? (key ? ['password', 'key'] : ['password']) : []
}

function freeBytesIn(report: Pick<NodeReport, 'outputs'>, id: string): number | null {
  const rows = (reportOutput(report, 'pvesm status') ?? '').split('\n').map((line) => line.split(/\s+/))
  const [total, , free] =
    rows
      .find(([name, , status]) => name === id && status === 'active')
      ?.slice(3)
      .map(Number) ?? []
  // A storage that does not tell its size, such as a Backup Server to a limited account, lists 0 for everything.
  return total && free !== undefined && !Number.isNaN(free) ? free * 1024 : null
}

/** An account that is limited to one namespace sees no error in another, only no backups. */
function namespaceChecks({ id, settings }: StorageConfigNow, defined: StorageConfigNow | undefined): StoredCheck[] {
  const placeOf = ({ datastore, namespace }: StoredSettings) => [datastore, namespace].filter(Boolean).join('/')
  const [former, now] = [placeOf(settings), placeOf(defined?.settings ?? settings)]
  return former === now ? [] : [warn(`namespace-${id}`, say('rebuild.other-namespace', { storage: id, now, former }))]
}

/** A report from before a storage was added lacks its mount, so that its disk would pass for the boot disk. */
function reportAbout(saved: SavedSettings, id: string): Pick<NodeReport, 'files' | 'outputs'> {
  const isNewer = saved.withoutReport && !saved.files['/etc/pve/storage.cfg']?.includes(`: ${id}\n`)
  return isNewer ? { files: saved.files, outputs: {} } : saved
}

/** `defined`: in the list that the node will use. `installed`: in that of the new installation. */
type Lists = Record<'defined' | 'installed', readonly StorageConfigNow[]>

async function survey(
  context: Context,
  former: StorageConfigNow,
  lists: Lists,
): Promise<Omit<SurveyedStorage, 'disks'> & { checks: StoredCheck[] }> {
  const { node, input, saved, report, pve } = context
  const { id, settings } = former
  const [defined, installed] = [lists.defined, lists.installed].map((list) => list.find((other) => other.id === id))
  const source = sourceOfStorage(reportAbout(saved, id), settings)
  const isMoved = defined && locationOf(defined.settings) !== locationOf(settings)
  const presence = isMoved ? 'ready' : presenceOf(source, report)
  const isEnabled = !isPveTrue((defined ?? former).settings['disable'])
  const isBoot = source.kind === 'boot'
  const mayList = defined && isEnabled && presence === 'ready'
  const volumes = mayList && !context.isJoining ? await listVolumes(pve, node, id) : null
  const seen = mayList && context.isJoining && !isBoot ? await previewVolumes(context, defined, installed) : volumes
  const { needsKey, newKey, checks } = planKey(input, former, defined)
  const needs = secretsOf(former).filter((kind) => (kind === 'key' ? needsKey : !defined))
  const hasSecrets =
    defined !== undefined || needs.every((kind) => (kind === 'key' ? newKey : getOwnProperty(input.passwords, id)))
  // Ceph's keyring and the SSH key of ZFS over iSCSI are files on the node.
  const needsFiles = !defined && ['rbd', 'cephfs', 'zfs'].includes(settings['type'] ?? '')
  const isLost = input.lost.includes(id)
  // Guests may have been restored to it since, so an error does not show that it is empty.
  const isEmptied = isBoot && (!defined || context.isJoining || volumes !== null)
  const returns = isBoot
    ? isEmptied && (settings['type'] === 'dir' || installed !== undefined)
    : !isLost && presence !== 'missing' && hasSecrets && !needsFiles
  const isUsable = seen !== null || (returns && isEnabled)
  const added = returns ? { id, from: null, to: settingsToAdd(settings, source) } : null
  const write = defined ? (isBoot && !context.isMember ? editOf(former, defined.settings) : null) : added
  const found = volumes ? 'ready' : !isEnabled ? 'disabled' : returns ? 'found' : hasSecrets ? 'missing' : 'locked'
  const after = write?.to ?? defined?.settings ?? settings
  return {
    id,
    type: settings['type'] ?? '',
    location: nameOfSource(source) || (settings['server'] ?? ''),
    state: isEmptied ? 'boot' : isLost ? 'lost' : found,
    needs,
    source: isMoved && !isBoot ? { kind: 'remote' } : source,
    path: settings['path'] ?? null,
    provesMount: source.kind === 'mount' && hasMountGuard(after),
    content: allowedContentOf(splitCommaList(after['content'])),
    isUsable,
    freeBytes: freeBytesIn(report, id) ?? (isBoot ? null : freeBytesIn(saved, id)),
    write,
    ...(defined && newKey && { newKey }),
    checks: [...checks, ...namespaceChecks(former, defined)],
    volumes,
    seen,
  }
}

export async function readStoragePlans(context: Context): Promise<Part<SurveyedStorage[]>> {
  const { node, pve, input, saved, isMember } = context
  const onNode = (list: readonly StorageConfigNow[]) =>
    list.filter(({ settings: { nodes } }) => !nodes || splitCommaList(nodes).includes(node))
  const all = await readStorageConfigs(pve)
  const lists = { defined: onNode(all), installed: await readStorageConfigs(context.installation) }
  const former = onNode(await readStorageConfigs(context.former))
  // A storage that the cluster has since restricted to other nodes is left to the user.
  const excluded = former.filter(({ id }) => all.some((other) => other.id === id && !lists.defined.includes(other)))
  const own = former.filter(
    (storage) => !excluded.includes(storage) && (!isMember || storage.settings['nodes'] === node),
  )
  const layout = savedDiskLayout(saved)
  const plan: SurveyedStorage[] = []
  const ownChecks: StoredCheck[] = []
  for (const storage of new Map([...lists.defined, ...own].map((entry) => [entry.id, entry])).values()) {
    const carrier = layout.storages.find(({ id }) => id === storage.id)?.carrier
    const { checks, ...surveyed } = await survey(context, storage, lists)
    ownChecks.push(...checks)
    plan.push({ ...surveyed, disks: carrier ? disksOf(carrier) : [] })
  }
  // LVM may lie on an iSCSI storage.
  plan.sort((a, b) => Number(a.type === 'lvm') - Number(b.type === 'lvm') || a.id.localeCompare(b.id))
  const renamedRoot = findRenamedRoot(context.report)
  const absent = plan.flatMap(({ id, state }) => (state === 'missing' || state === 'locked' ? { id, state } : []))
  return {
    plan,
    checks: listChecks(
      ownChecks,
      renamedRoot && warn('old-root', say('rebuild.old-root', { name: renamedRoot })),
      absent.map(({ id, state }) => warn(`storage-${id}`, say(`rebuild.storage-${state}`, { storage: id }))),
      input.storage &&
        !plan.some(({ id, isUsable }) => id === input.storage && isUsable) &&
        block('target', say('rebuild.no-target', { storage: input.storage })),
    ),
    todo: [
      ...[...absent, ...excluded].map(({ id }) => say('rebuild.todo-storage', { storage: id, node })),
      ...plan.map(
        ({ id, state, isUsable }) => state === 'boot' && !isUsable && say('rebuild.todo-boot-storage', { storage: id }),
      ),
      ...own.flatMap(({ id, settings }) =>
        isMember ? [] : unsavedKeysOf(settings).map((key) => say('rebuild.todo-option', { storage: id, key })),
      ),
    ],
  }
}
