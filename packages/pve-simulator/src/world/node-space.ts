import type { NodeDescription } from './description.ts'

const mib = 1024 ** 2

export type ThinPool = {
  lv: string
  vg: string
  size: number
  used: number
  metadataSize: number
  metadataUsed: number
  /** `damaged`: LVM refuses to activate it. `failed`: the kernel has shut it down, but it stays active. */
  fault: 'damaged' | 'failed' | null
}

/** What takes space on a node besides its storages' volumes. */
export interface NodeSpace {
  readonly thinPools: ThinPool[]
  /** The unallocated bytes of each volume group. */
  readonly groupFree: Map<string, number>
  /** The bytes in some directories of the root disk, by their path without the leading slash. */
  readonly directories: Map<string, number>
  readonly removedPackages: Set<string>
}

export const makeNodeSpace = ({ thinPools = [], kernels = [], disks = [] }: NodeDescription): NodeSpace => ({
  thinPools: thinPools.map((pool) => ({ ...pool, fault: null })),
  groupFree: new Map([
    ...disks.flatMap(({ group, size }) => (group ? [[group, size] as const] : [])),
    // The installer leaves 16 GiB.
    ...thinPools.map(({ vg }) => [vg, 16_384 * mib] as const),
  ]),
  directories: new Map([
    ['var/log/journal', 1800 * mib],
    ['var/cache/apt/archives', 2600 * mib],
    ...kernels.map((kernel) => [`usr/lib/modules/${kernel}`, 900 * mib] as const),
  ]),
  removedPackages: new Set(),
})
