import type { GuestKind } from '@steward/contracts'
import { parseProperty, type ConfigValues } from '@steward/pve-format'
import { takesSpace, type TakesSpace } from '../effects/effect.ts'
import type { disksIn } from './clone.ts'

type Disks = ReturnType<typeof disksIn>

/** Directories of the node, which PVE does not copy into clones (pve-container: src/PVE/API2/LXC.pm, clone_vm). */
export const boundIn = (kind: GuestKind, config: ConfigValues): string[] =>
  Object.entries(config).flatMap(([key, line]) =>
    kind === 'lxc' && /^mp\d+$/.test(key) && /^(?:volume=)?\//.test(line)
      ? [`${key}: ${line.split(',')[0] ?? ''}`]
      : [],
  )

/** PVE reads the files in `cicustom` at every start, on the guest's node. */
export const snippetStorages = ({ cicustom = '' }: ConfigValues): string[] =>
  Object.values(parseProperty(cicustom).options).map((volume) => volume.split(':')[0] ?? '')

type Copies = { node: string; to?: string | undefined; count?: number; isFull: boolean }

export const spaceForCopies = (disks: Disks, { node, to, count = 1, isFull }: Copies): TakesSpace[] =>
  disks.map(({ storage, bytes }) =>
    takesSpace({ node, storage: to ?? storage }, isFull ? 'copy' : 'linked-copy', isFull ? bytes * count : null),
  )
