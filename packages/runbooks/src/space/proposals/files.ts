import { isStoredImageName } from '@steward/images'
import type { ListedVolume, PveReader } from '../../pve-reader.ts'
import { say, timeParameter } from '../../say.ts'
import { fileLocationOf } from '../../storage/files.ts'
import { parseGuestVolume } from '../../storage/guest-volumes.ts'
import { isGuestDisk, type Inventory } from '../inventory.ts'
import { maxFilesInProposal, maxProposalsOfKind, sumIfKnown } from '../limits.ts'
import { fileNameOf, listNames, propose, type Proposal } from '../proposal.ts'

const deleting = ({ storage }: Inventory, files: readonly ListedVolume[]): Pick<Proposal, 'gain' | 'actions'> => ({
  gain: sumIfKnown(files.map(({ used }) => used)),
  actions: files.map(({ volid, bytes, takenAt, vmid }) => ({
    kind: 'delete-file',
    storage,
    volid,
    bytes,
    takenAt,
    vmid,
  })),
})

const unusedIn = ({ volumes, usesOf }: Inventory): ListedVolume[] =>
  volumes.filter(({ volid, content }) => content !== 'backup' && usesOf(volid).length === 0)

/** Import files, ISO images and container templates that no guest uses. */
export async function proposeFiles(_: PveReader, inventory: Inventory): Promise<Proposal[]> {
  const unused = unusedIn(inventory).filter(({ volid }) => fileLocationOf('', volid) !== null)
  // Disk images are often uploaded as ISO images, and cannot be downloaded again.
  const isImage = ({ content, volid }: ListedVolume) => content === 'import' || /\.img$/i.test(volid)
  const images = unused
    .filter(isImage)
    .slice(0, maxProposalsOfKind)
    .map((file) =>
      propose('image', {
        ...deleting(inventory, [file]),
        title: say('space.delete', { file: fileNameOf(file.volid) }),
        detail: say('space.image-why', { day: timeParameter(file.takenAt) }),
        loss: say('space.image-loss'),
        ...(isStoredImageName(fileNameOf(file.volid))
          ? { lossDetail: say('space.image-again') }
          : {
              lossDetail: say('space.in-no-backup'),
              onlyCopyWarning: say('space.only-copy', { name: fileNameOf(file.volid) }),
            }),
      }),
    )
  const installers = (['iso', 'vztmpl'] as const).flatMap((content) => {
    const files = unused.filter((file) => file.content === content && !isImage(file)).slice(0, maxFilesInProposal)
    if (files.length === 0) return []
    return propose(content, {
      ...deleting(inventory, files),
      title: say(`space.${content}`, { count: files.length }),
      detail: say(`space.${content}-why`),
      loss: say('space.installer-loss'),
      lossDetail: say('space.names', { names: listNames(files.map(({ volid }) => fileNameOf(volid))) }),
    })
  })
  return [...images, ...installers]
}

/**
 * Linked clones may rest on a template's disk. Other names come from other programs: Kubernetes keeps its volumes under
 * a VMID that no guest has, and only attaches them while a pod runs.
 */
const ordinaryDisk = /^(?:vm|subvol)-\d+-(?:disk-\d|cloudinit|state-|fleece-)/

/** Disks whose VMID no guest has. */
export async function proposeOrphans(pve: PveReader, inventory: Inventory): Promise<Proposal[]> {
  // Any guest can use a disk with another VMID.
  if (!pve.may('/vms', 'VM.Audit') || inventory.guests.some(({ values }) => values === null)) return []
  const vmids = new Set(inventory.guests.map(({ vmid }) => vmid))
  const candidates = unusedIn(inventory)
    .filter(isGuestDisk)
    .flatMap((volume) => {
      const disk = parseGuestVolume(volume.volid)
      return disk && ordinaryDisk.test(disk.file) && !vmids.has(disk.vmid) ? [{ volume, ...disk }] : []
    })
  const proposals: Proposal[] = []
  for (const { volume, file, vmid } of candidates.slice(0, maxProposalsOfKind))
    if ((await pve.guest.ownerOf(vmid)) === null)
      proposals.push(
        propose('orphan', {
          ...deleting(inventory, [{ ...volume, vmid }]),
          title: say('space.delete', { file }),
          detail: say('space.orphan-why', { vmid }),
          loss: say('space.disk-loss'),
          lossDetail: say(inventory.shared ? 'space.other-cluster' : 'space.in-no-backup'),
          onlyCopyWarning: say('space.only-copy', { name: file }),
        }),
      )
  return proposals
}
