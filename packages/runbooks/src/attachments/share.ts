import type { StorageConfig } from '@steward/pve-format'
import {
  isSmb,
  isWithin,
  normalizePath,
  sharePathOf,
  shareStoragePrefix,
  hasShareGuard,
  wholeSharesAt,
} from '@steward/verdicts/attachments'
import { isStorageOn, storageSetting } from '@steward/verdicts/disks'
import { block, inform, listChecks } from '../define-runbook.ts'
import { isWindows } from '../guest/config/slots.ts'
import { say } from '../say.ts'
import { exposesGuests } from '../settings/host-directory.ts'
import { bindMount, idsOnNode } from './bind-mount.ts'
import type { AttachInput } from './input.ts'
import { defineMethod, freeId, lastNameOf, pathInside, type Method, type Request } from './method.ts'
import { mountInVmChecks, shareMountLines, shareSourceOf, splitAccount, windowsMountLine } from './mount-lines.ts'
import { readMounts, readNodeAttachments } from './node-report.ts'

type Share = Pick<AttachInput, 'protocol' | 'server' | 'share'>

/** One text for a place on a NAS. SMB ignores the case of a share's name. */
export const placeOf = ({ protocol, server = '', share = '' }: Share, below = ''): string =>
  normalizePath(`${server.toLowerCase()}/${protocol}/${protocol === 'smb' ? share.toLowerCase() : share}/${below}`)

export const shareOfStorage = (
  storage: StorageConfig,
): { protocol: 'smb' | 'nfs'; server: string; share: string } | null =>
  storage.type === 'nfs' || isSmb(storage.type)
    ? {
        protocol: storage.type === 'nfs' ? 'nfs' : 'smb',
        server: storageSetting(storage, 'server'),
        share: storageSetting(storage, storage.type === 'nfs' ? 'export' : 'share'),
      }
    : null

export function placeOfStorage(storage: StorageConfig): string | null {
  const share = shareOfStorage(storage)
  return share && placeOf(share, storageSetting(storage, 'subdir'))
}

export const storagesExposedAt = (place: string, storages: readonly StorageConfig[], vmid: number): string[] =>
  storages.flatMap((storage) => {
    const root = placeOfStorage(storage)
    return root !== null && exposesGuests(place, root, storage, vmid) ? storage.storage : []
  })

const ownerOptions = ({ uid, gid }: { uid: number; gid: number }) =>
  `uid=${uid},gid=${gid},file_mode=0664,dir_mode=0775`

/** A storage that has the place mounted in a way that suits this user, and that fails safely without its NAS. */
function reusableStorage(
  { input, guest }: Request,
  place: string,
  options: string,
  storages: readonly StorageConfig[],
) {
  return storages.find((storage) => {
    const root = placeOfStorage(storage)
    if (root === null || !isWithin(place, root) || storage.disable || !isStorageOn(storage, guest.node)) return false
    if (root === place && !isWithin(sharePathOf(storage), wholeSharesAt)) return false
    const own = storageSetting(storage, 'options')
    // PVE's default lets everybody read.
    return (
      input.protocol === 'nfs' || (!input.password && (own === options || (input.readOnly && !own.includes('_mode'))))
    )
  })
}

function settingsOf(input: AttachInput, options: string, path: string | null): Record<string, string> {
  const { server = '', share = '', username } = input
  const { name, domain } = splitAccount(username ?? '')
  return {
    server,
    ...(input.protocol === 'nfs'
      ? { type: 'nfs', export: normalizePath(share), ...(input.nfs4 && { options: 'vers=4' }) }
      : { type: 'cifs', share, options, ...(name && { username: name }), ...(domain && { domain }) }),
    ...(path !== null && { path }),
    // PVE demands a content type. Without subdirectories, it leaves the share as it is.
    content: 'iso',
    'create-subdirs': '0',
  }
}

async function shareInContainer(
  request: Request,
  name: string,
  below: string,
  storages: StorageConfig[],
): Promise<Method> {
  const { input, guest, user, others, pve } = request
  const ids = idsOnNode(request)
  if ('level' in ids) return defineMethod(name, { checks: [ids] })
  const [place, options] = [placeOf(input, below), ownerOptions(ids)]
  const reused = reusableStorage(request, place, options, storages)
  const account = storages.find(
    (storage) => placeOfStorage(storage)?.startsWith(placeOf(input)) && storageSetting(storage, 'username'),
  )
  const lacksPassword = !reused && input.protocol === 'smb' && !input.password && Boolean(input.username ?? account)
  // PVE leaves a removed storage mounted, and would take that mount, with its old account, for the new one's.
  const mounts = reused ? [] : await readMounts(guest.node, await readNodeAttachments(guest.node, [], pve), pve)
  const id =
    reused?.storage ??
    freeId(
      `${shareStoragePrefix}${lastNameOf(input.share ?? '')}`,
      (candidate) =>
        storages.some(({ storage }) => storage === candidate) ||
        mounts.some(({ path }) => path.endsWith(`/${candidate}`)),
    )
  const ownPath = below === '' ? `${wholeSharesAt}/${id}` : null
  const source = reused
    ? `${sharePathOf(reused)}${place.slice(placeOfStorage(reused)?.length)}`
    : (ownPath ?? `/mnt/pve/${id}${below}`)
  const isOnAllNodes = !reused || others.every((node) => isStorageOn(reused, node))
  const mount = await bindMount(request, { source, path: pathInside(request, name), isOnAllNodes })
  const params = { user: user?.label ?? '', storage: id, uid: String(ids.uid) }
  const needsGuard =
    input.protocol === 'nfs' && below === '' && isWithin(source, wholeSharesAt) && !hasShareGuard(request.config)
  return defineMethod(name, {
    ...mount,
    ...(needsGuard && { needsGuard }),
    storage: { id, settings: reused ? null : settingsOf(input, options, ownPath) },
    how: say(input.protocol === 'nfs' ? 'attach.how-nfs' : 'attach.how-smb', params),
    checks: listChecks(
      lacksPassword && block('password', say('attach.needs-password')),
      mount.checks,
      inform('nas', say('attach.needs-nas')),
    ),
  })
}

function shareInVm(request: Request, name: string, below: string): Method {
  const { input, config, user } = request
  const path = pathInside(request, name)
  const isForWindows = isWindows(config['ostype'] ?? '')
  return defineMethod(name, {
    path,
    how: say('attach.how-lines'),
    guestLines: isForWindows ? [windowsMountLine(input, below)] : shareMountLines(input, below, path, user),
    checks: listChecks(
      mountInVmChecks(request, path, shareSourceOf(input, below)),
      inform('backups', say('attach.not-in-backups', { path })),
    ),
  })
}

/** The node mounts a share for a container, and a VM mounts it itself. */
export async function planShare(request: Request): Promise<Method> {
  const { input, guest, pve } = request
  const below = normalizePath(input.directory ?? '').replace(/^\/$/, '')
  const name = `${lastNameOf(input.share ?? '')}${below}`
  const storages = await pve.get('/storage')
  const exposed = storagesExposedAt(placeOf(input, below), storages, guest.vmid)
  const method =
    guest.kind === 'lxc' ? await shareInContainer(request, name, below, storages) : shareInVm(request, name, below)
  const exposure = exposed
    .slice(0, 1)
    .map((storage) => block('guests', say('attach.has-guests', { source: name, storage })))
  return { ...method, checks: [...exposure, ...method.checks] }
}
