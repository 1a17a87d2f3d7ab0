/** A row of `apt/versions`. */
type Installed = { Package: string; CurrentState?: string | undefined; RunningKernel?: string | undefined }

export type KernelState = { running: string | null; newest: string | null; rebootNeeded: boolean | null }

// proxmox-kernel-7.0.14-1-pve-signed; packages without a full version only depend on the newest one.
const image = /^(?:proxmox|pve)-kernel-(\d+(?:\.\d+)+-\d+-pve)(?:-signed)?$/

/** Compares the running kernel with the newest installed one. null if PVE's data is not sufficient. */
export function compareKernels(packages: readonly Installed[], release?: string): KernelState {
  const reported = packages.find((pkg) => pkg.RunningKernel !== undefined)?.RunningKernel
  const running = release ?? reported ?? null
  const newest = installedKernels(packages)[0]?.version ?? null
  if (running === null || newest === null) return { running, newest, rebootNeeded: null }
  return { running, newest, rebootNeeded: compareVersions(newest, running) > 0 }
}

type Kernel = { package: string; version: string }

/** The newest first. */
const installedKernels = (packages: readonly Installed[]): Kernel[] =>
  packages
    .flatMap(({ Package, CurrentState }) => {
      const version = image.exec(Package)?.[1]
      // The list also has available updates, which are not installed yet.
      return version !== undefined && CurrentState === 'Installed' ? [{ package: Package, version }] : []
    })
    .toSorted((a, b) => compareVersions(b.version, a.version))

/**
 * The kernels that can be removed: all but the running one, the two newest, and the last of each series, on which a
 * metapackage depends. None if the running one is not known.
 */
export function findOldKernels(packages: readonly Installed[]): Kernel[] {
  const { running } = compareKernels(packages)
  const seriesOf = (kernel: Kernel | undefined) => kernel?.version.split('.', 2).join('.')
  return installedKernels(packages).filter(
    (kernel, index, all) =>
      running !== null && kernel.version !== running && index >= 2 && seriesOf(kernel) === seriesOf(all[index - 1]),
  )
}

function compareVersions(a: string, b: string): number {
  const left = numbersIn(a)
  const right = numbersIn(b)
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const difference = (left[index] ?? 0) - (right[index] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}
const numbersIn = (version: string): number[] => (version.match(/\d+/g) ?? []).map(Number)
