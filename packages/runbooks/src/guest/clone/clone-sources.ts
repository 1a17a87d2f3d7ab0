import type { GuestKind, RunCheck } from '@steward/contracts'
import { isHostPath, parseDisks, parseProperty, type ConfigValues } from '@steward/pve-format'
import { block, listChecks } from '../../define-runbook.ts'
import { takesSpace, type TakesSpace } from '../../effect.ts'
import type { GuestNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { disksToCopy } from './clone.ts'

type Disks = ReturnType<typeof disksToCopy>

/** Directories of the node, which PVE does not copy into clones (pve-container: src/PVE/API2/LXC.pm, clone_vm). */
const boundIn = (kind: GuestKind, config: ConfigValues): string[] =>
  Object.entries(config).flatMap(([key, line]) =>
    kind === 'lxc' && /^mp\d+$/.test(key) && /^(?:volume=)?\//.test(line)
      ? [`${key}: ${line.split(',')[0] ?? ''}`]
      : [],
  )

/** Why PVE refuses to clone this guest (qemu-server: src/PVE/API2/Qemu.pm, clone_vm). */
export function cloneSourceChecks({ kind, status }: GuestNow, config: ConfigValues): RunCheck[] {
  const mounts = boundIn(kind, config)
  const ofNode = kind === 'qemu' ? parseDisks(config).filter((disk) => isHostPath(disk) && disk.role !== 'unused') : []
  return listChecks(
    mounts.length > 0 && block('mounts', say('clone.mounts', { mounts: mounts.join(', ') })),
    ofNode.length > 0 &&
      block('host-disks', say('clone.host-disks', { disks: ofNode.map(({ key }) => key).join(', ') })),
    // A guest that runs is no template, so its clone is a full one.
    status === 'running' && 'tpmstate0' in config && block('tpm', say('clone.tpm-runs')),
  )
}

/** The storages of the files in `cicustom`, which PVE reads on the guest's node at every start. */
export const snippetStorages = ({ cicustom = '' }: ConfigValues): string[] =>
  Object.values(parseProperty(cicustom).options).map((volume) => volume.split(':')[0] ?? '')

type Copies = { node: string; to?: string | undefined; count?: number; isFull: boolean }

export const spaceForCopies = (disks: Disks, { node, to, count = 1, isFull }: Copies): TakesSpace[] =>
  disks.map(({ storage, bytes }) =>
    takesSpace({ node, storage: to ?? storage }, isFull ? 'copy' : 'linked-copy', isFull ? bytes * count : null),
  )

/** Each clone gets a new cloud-init drive, whose storage may be another than that of the disks. */
export const spaceForCloudInit = (values: ConfigValues, { node, to }: Pick<Copies, 'node' | 'to'>): TakesSpace[] => {
  const disks = parseDisks(values)
  const [drive] = disks.flatMap(({ role, storage }) => (role === 'cloudinit' ? (storage ?? []) : []))
  const isCounted = to !== undefined || disks.some(({ role, storage }) => role === 'disk' && storage === drive)
  return drive === undefined || isCounted ? [] : [takesSpace({ node, storage: drive }, 'linked-copy', null)]
}
