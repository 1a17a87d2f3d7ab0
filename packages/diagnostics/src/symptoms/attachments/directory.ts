import { attachTo, enableFeature, openAttachWizard, openConsole, page } from '@steward/causes/repairs'
import { formatDisplaySize, isPveTrue, type MountInfo } from '@steward/pve-format'
import {
  fileInfoOf,
  isNfs,
  isShare,
  isSmb,
  isWithin,
  lossOf,
  mountOf,
  settingOf,
  shareStorageOf,
  unmountedAbove,
  type Attachment,
} from '@steward/verdicts/attachments'
import { dependenciesOf } from '@steward/verdicts/dependencies'
import {
  cause,
  failed,
  failedOr,
  notChecked,
  ok,
  repairProvider,
  repairsFor,
  type Cause,
  type Checks,
  type Outcome,
} from '../result.ts'
import { text, localize } from '../text.ts'
import { checkAccess } from './access.ts'
import type { AttachmentFacts } from './facts.ts'
import { rebootAffected, repairMissing } from './repairs.ts'

const showStorage = page('show-storage', 'storage/{{node}}/{{storage}}')
const addShare = (vmid: number, search: string) => openAttachWizard('add-share', vmid, search)
const protocolOf = (type: string): string => (isSmb(type) ? 'SMB' : isNfs(type) ? 'NFS' : type)
const silent = localize('no-answer')
const broken = localize('broken')
const unmounted = localize('not-mounted')

/** Null for a directory that is not on a share. */
function checkShare(attachment: Attachment, facts: AttachmentFacts): Outcome | null {
  const { guest, topology, node } = facts
  const { key, source } = attachment
  const path = attachment.path ?? source
  const storage = shareStorageOf(source, topology.storages)
  const mount = mountOf(source, node?.mounts ?? [])
  const isMounted = mount !== undefined && isShare(mount.type)
  if (!storage && !isMounted) return null
  const share = isMounted ? mount.source : (storage?.storage ?? '')
  const state = topology.storageStates.get(`${guest.node}/${storage?.storage}`)
  const provider = dependenciesOf(guest, topology).find(
    (link) => link.kind === 'nas' && link.key === key && link.state === 'failed',
  )?.provider
  const more = {
    evidence: [settingOf(attachment)],
    repairs: [
      ...(provider ? repairProvider(provider, topology) : []),
      ...(storage ? repairsFor(guest, [showStorage], { storage: storage.storage }) : []),
    ],
  }
  const isSilent = node?.files[source]?.type === 'hangs' && lossOf(attachment, guest.vmid, node) === 'silent'
  // The node's answer is newer than PVE's state of the storage.
  if (node ? !isMounted || (isSilent && state === 'failed') : state === 'failed')
    return failed(localize('not-available'), cause('share-offline', 'certain', { path, share, node: guest.node }, more))
  if (isSilent) return failed(silent, cause('share-silent', 'certain', { path, share }, more))
  if (!node && state !== 'ok') return notChecked(text(share))
  return ok(
    text(share + (isMounted ? source.slice(mount.path.length) : '')),
    text(protocolOf(mount?.type ?? storage?.type ?? '')),
  )
}

function hiddenMountCauses({ source, path, line }: Attachment, { guest, node, inside }: AttachmentFacts): Cause[] {
  if (line.includes('rbind')) return []
  return (node?.mounts ?? [])
    .filter(
      (mount) => mount.path !== source && isWithin(mount.path, source) && !/\/(?:subvol|basevol)-\d/.test(mount.path),
    )
    .map((mount) => ({ mount: mount.path, inside: `${path}${mount.path.slice(source.length)}` }))
    .filter((hidden) => !Object.values(guest.config).some((other) => other.includes(`${hidden.mount},`)))
    .filter((hidden) => !inside?.mounts.some((mount) => mount.path === hidden.inside))
    .slice(0, 3)
    .map((values) => {
      const input = { vmid: guest.vmid, kind: 'directory', source: values.mount, path: values.inside } as const
      const repairs = attachTo('add-mount', input, values)
      return cause('nested-mount-hidden', 'aside', values, { repairs })
    })
}

function checkNode(attachment: Attachment, facts: AttachmentFacts): Outcome {
  const { guest, node, inside } = facts
  const { source, key } = attachment
  if (!node) return notChecked(text(source))
  const [loss, path] = [lossOf(attachment, guest.vmid, node), attachment.path ?? source]
  const values = { node: guest.node, source, path, share: source }
  const evidence = [settingOf(attachment)]
  if (loss === 'not-mounted') {
    const mount = unmountedAbove(source, node) ?? source
    const isNas = isShare(mountOf(source, node.fstab)?.type ?? '')
    const repairs = isNas ? addShare(guest.vmid, `kind=share&replace=${key}`) : []
    return failed(unmounted, cause('source-not-mounted', 'certain', { ...values, mount }, { evidence, repairs }))
  }
  if (loss === 'missing')
    return failed(
      localize('missing'),
      cause('source-missing', 'certain', values, { evidence, repairs: repairMissing(attachment, facts) }),
    )
  if (node.files[source]?.type === 'stale') return failed(broken, cause('mount-stale', 'certain', values, { evidence }))
  if (loss === 'silent') return failed(silent, cause('share-silent', 'certain', values, { evidence }))
  const [mount, file] = [mountOf(source, node.mounts), fileInfoOf(node.files[source])]
  const isEmpty = inside?.rights.some((row) => row.path === path && row.uid === 0 && row.canRead && row.entries === 0)
  const looksUnmounted = isEmpty && !inside?.test && mount?.path === '/' && /^\/(?:mnt|media)\//.test(source)
  const repairs = addShare(guest.vmid, `kind=share&replace=${key}`)
  const free = file && formatDisplaySize(file.freeBytes)
  return failedOr(
    [
      ...(looksUnmounted ? [cause('source-empty', 'setting', values, { evidence, repairs })] : []),
      ...hiddenMountCauses(attachment, facts),
    ],
    ok(
      isShare(mount?.type ?? '') ? localize('mounted') : text(source),
      free ? localize('size-free', { free }) : undefined,
    ),
  )
}

function checkInside(attachment: Attachment, facts: AttachmentFacts): Outcome {
  const { guest, node, inside, topology } = facts
  const { kind, source } = attachment
  const path = attachment.path ?? ''
  const mount = inside?.mounts.findLast((other) => other.path === path)
  const status = inside?.files[path]?.type
  const seesLocalDisk = mount && !isShare(mount.type) && shareStorageOf(source, topology.storages) !== undefined
  const isOutdated = node ? lossOf(attachment, guest.vmid, node) === 'outdated' : seesLocalDisk || status === 'stale'
  const evidence = [settingOf(attachment), ...(mount ? [`${path}: ${mount.type} ${mount.source}`] : [])]
  if (kind === 'directory' && isOutdated)
    return failed(
      localize('outdated'),
      cause('mount-outdated', 'certain', { path, source }, { evidence, repairs: rebootAffected(attachment, facts) }),
    )
  if (status === 'hangs')
    return failed(silent, cause('share-silent', 'likely', { path, share: mount?.source ?? source }, { evidence }))
  return mount || node?.files[`${guest.vmid}:${path}`] ? ok(text(path)) : notChecked(text(path))
}

/** A directory of the node, or a volume, in a container. */
export function checkDirectory(attachment: Attachment, facts: AttachmentFacts): Checks {
  const share = attachment.kind === 'directory' && checkShare(attachment, facts)
  return [
    ...(share ? [['nas', share] as const] : []),
    ['node', attachment.kind === 'directory' ? checkNode(attachment, facts) : ok(text(attachment.source))],
    ['inside', checkInside(attachment, facts)],
    ...checkAccess(attachment.path ?? '', attachment, facts),
  ]
}

type Wanted = Omit<MountInfo, 'isReadOnly' | 'path'> & { path: string | null }

function unmountedCause({ path, type, source }: Wanted, { guest }: AttachmentFacts): Cause {
  const feature = type.startsWith('fuse') ? 'fuse' : isSmb(type) ? 'cifs' : 'nfs'
  const evidence = path === null ? [] : [`/etc/fstab: ${source} ${path} ${type}`]
  if (guest.kind === 'lxc' && feature !== 'fuse' && isPveTrue(guest.config['unprivileged']))
    return cause(
      'share-needs-node',
      'certain',
      { share: source },
      { evidence, repairs: addShare(guest.vmid, 'kind=share') },
    )
  const isConfined = !/unconfined/.test(guest.config['lxc.apparmor.profile'] ?? '')
  if (guest.kind === 'lxc' && isConfined && !new RegExp(`${feature}(?!=0)`).test(guest.config['features'] ?? ''))
    return cause(
      'mount-needs-feature',
      'certain',
      { share: source, feature },
      { evidence, repairs: enableFeature(guest.vmid, feature) },
    )
  const command = path === null ? `mount -t virtiofs ${source} /mnt` : `mount ${path}`
  const more = { evidence, repairs: repairsFor(guest, [openConsole]) }
  return cause('not-mounted-inside', 'certain', { thing: path ?? source, share: source, command }, more)
}

/** What the guest's own system mounts: a share, or a directory of the node through virtiofs. */
export function checkOwnMount(wanted: Wanted, facts: AttachmentFacts): Checks {
  const { inside } = facts
  const mount = inside?.mounts.findLast(
    ({ path, type, source }) =>
      type !== 'autofs' && (wanted.path === null ? source === wanted.source : path === wanted.path),
  )
  const path = mount?.path ?? wanted.path ?? ''
  const status = inside?.files[path]?.type
  const first = wanted.type === 'virtiofs' ? 'node' : 'nas'
  const source = ok(text(wanted.source), text(protocolOf(wanted.type)))
  const values = { path, share: wanted.source }
  const faults: Partial<Record<string, Outcome>> = {
    hangs: failed(silent, cause('share-silent', 'likely', values)),
    stale: failed(broken, cause('mount-stale', 'certain', values)),
  }
  return [
    [first, mount ? (faults[status ?? ''] ?? source) : first === 'node' ? source : notChecked(text(wanted.source))],
    ['inside', mount ? ok(text(path)) : inside ? failed(unmounted, unmountedCause(wanted, facts)) : notChecked()],
    ...checkAccess(mount ? path : '', null, facts),
  ]
}
