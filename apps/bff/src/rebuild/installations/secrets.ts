import { PveError } from '@steward/pve-client'
import {
  fillRedacted,
  guestConfigPath,
  isRedacted,
  isSameGuest,
  parseGuestConfigFile,
  type SavedGuest,
  type SavedSettings,
} from '@steward/pve-format'
import type { PveReader } from '@steward/runbooks'
import type { SavedSettingsStore } from '../../data/store/tables/saved-settings.ts'
import { hasDigest, readGuestFile, type GuestOnNode } from './guest-file.ts'

/*
 * Since PVE 9.3, the report redacts the secrets in guests' files. They are taken from where they still are: earlier
 * copies, the API, and at last a backup.
 */

type Reader = Pick<PveReader, 'get'>
type Guest = Pick<SavedGuest, 'kind' | 'vmid'>
type Copies = Pick<SavedSettingsStore, 'list' | 'newest'>
type Files = SavedSettings['files']

/** A signed-in user who may read a guest's secrets, which the reading token may not. */
export type SecretsReaderOf = (guest: Guest) => Reader | null

export const secretsPrivilege = { qemu: 'VM.Config.Cloudinit', lxc: 'VM.Config.Options' } as const

function nullIfPveFails(error: unknown): null {
  if (error instanceof PveError) return null
  throw error
}

/** Versions that belong to another guest with the same VMID are not used. */
function fillFromVersions(file: string, versions: readonly (string | null | undefined)[], digest?: string): string {
  const own = versions.flatMap((version) =>
    version && isSameGuest(parseGuestConfigFile(version), parseGuestConfigFile(file)) !== false ? version : [],
  )
  return fillRedacted(file, own, digest === undefined ? undefined : (result) => hasDigest(result, digest))
}

const redactedGuestsOf = <Own extends Guest>({ guests, files }: { guests: readonly Own[]; files: Files }): Own[] =>
  guests.filter((guest) => isRedacted(files[guestConfigPath(guest)] ?? ''))

/** The files of all copies of an installation, newest first. */
export async function readCopiedFiles(store: Copies, node: string, installation: string): Promise<Files[]> {
  const own = (await store.list(node)).filter((copy) => copy.installation === installation)
  const copies = await Promise.all(own.map((copy) => store.newest(node, copy)))
  return copies.flatMap((copy) => (copy ? [copy.files] : []))
}

export type SecretSources = { pve: Reader; secretsReaderOf: SecretsReaderOf; copiedFiles: () => Promise<Files[]> }

type Completed = {
  files: Files
  digests: Record<string, string>
  /** The guests whose secrets are missing or may be outdated, and which nobody was signed in to read. */
  unread: Guest[]
}

/** Completes the files that a save has just read. `isReport`: apart from the secrets, they are exact. */
export async function completeGuestFiles(
  read: { node: string; guests: readonly Guest[]; files: Files; isReport: boolean },
  { pve, secretsReaderOf, copiedFiles }: SecretSources,
): Promise<Completed> {
  const [files, digests, unread]: [Record<string, string>, Completed['digests'], Guest[]] = [{ ...read.files }, {}, []]
  const guests = redactedGuestsOf(read)
  const copies = guests.length > 0 ? await copiedFiles() : []
  for (const { kind, vmid } of guests) {
    const path = guestConfigPath({ kind, vmid })
    const at: GuestOnNode = { node: read.node, kind, vmid }
    const digest = read.isReport ? await readDigest(pve, at) : undefined
    const copied = copies.map((copy) => copy[path])
    const hidden = read.files[path] ?? ''
    files[path] = fillFromVersions(hidden, copied, digest)
    if (hasDigest(files[path], digest)) continue
    const privileged = secretsReaderOf(at)
    if (!privileged) unread.push({ kind, vmid })
    const now = read.isReport
      ? await readGuestFile(privileged ?? pve, at, { seesSecrets: privileged !== null }).catch(nullIfPveFails)
      : null
    // The API has no password of a snapshot, but a copy may. What it has just answered is true, whatever the digest says.
    const merged = fillFromVersions(hidden, [now, ...copied], digest)
    files[path] = hasDigest(merged, digest) ? merged : fillFromVersions(fillFromVersions(hidden, [now]), copied, digest)
    if (digest !== undefined && isRedacted(files[path])) digests[path] = digest
  }
  return { files, digests, unread }
}

async function readDigest(pve: Reader, { node, kind, vmid }: GuestOnNode): Promise<string | undefined> {
  return (await pve.get(`/nodes/{node}/${kind}/{vmid}/config`, { node, vmid }).catch(nullIfPveFails))?.digest
}

async function withVersions(
  saved: SavedSettings,
  guests: readonly SavedGuest[],
  versionsOf: (guest: SavedGuest) => Promise<(string | null | undefined)[]>,
): Promise<SavedSettings> {
  const files = { ...saved.files }
  for (const guest of guests) {
    const path = guestConfigPath(guest)
    files[path] = fillFromVersions(files[path] ?? '', await versionsOf(guest), saved.digests?.[path])
  }
  return { ...saved, files }
}

/** The newest copy of an installation. One that an earlier Steward has saved has not been completed yet. */
export async function readCompletedCopy(
  store: Copies,
  node: string,
  installation: string,
): Promise<SavedSettings | null> {
  const saved = await store.newest(node, { installation })
  const guests = saved ? redactedGuestsOf(saved) : []
  if (!saved || guests.length === 0) return saved
  const copies = await readCopiedFiles(store, node, installation)
  return withVersions(saved, guests, async (guest) => copies.map((copy) => copy[guestConfigPath(guest)]))
}

/** Completes the files of these guests from the newest backup on each storage that had one. */
export function withSecretsOfBackups(
  saved: SavedSettings,
  vmids: readonly number[],
  readerOf: (storage: string) => Reader | null,
): Promise<SavedSettings> {
  const { node } = saved
  async function readNewest(storage: string, vmid: number): Promise<string | null> {
    const pve = readerOf(storage)
    const backups = await pve?.get('/nodes/{node}/storage/{storage}/content', {
      node,
      storage,
      vmid,
      content: 'backup',
    })
    const [newest] = backups?.toSorted((a, b) => (b.ctime ?? 0) - (a.ctime ?? 0)) ?? []
    return pve && newest ? pve.get('/nodes/{node}/vzdump/extractconfig', { node, volume: newest.volid }) : null
  }
  const guests = redactedGuestsOf(saved).filter(({ vmid }) => vmids.includes(vmid))
  return withVersions(saved, guests, ({ vmid, backups }) => {
    const storages = new Set(backups.map(({ volid }) => volid.split(':')[0] ?? ''))
    return Promise.all([...storages].map((storage) => readNewest(storage, vmid).catch(nullIfPveFails)))
  })
}
