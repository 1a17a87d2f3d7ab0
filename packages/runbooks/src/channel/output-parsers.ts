/** A package that an upgrade would change. This file parses the output of shell commands, which is untrusted. */

export type PackageChange = {
  name: string
  /** The installed version; null for a new package. */
  from: string | null
  /** The new version; null if the package is to be removed. */
  to: string | null
}

/** Parses `packages-preview`. `packages-upgrade` needs the digest, which is null if the output is incomplete. */
export function parsePackagePreview(output: string): { changes: PackageChange[]; digest: string | null } {
  const changes = output.split('\n').flatMap((line) => {
    // `Inst pve-manager [9.0.3] (9.0.6 Proxmox:13/stable [all])`, `Remv old-lib [1.0]` (apt: cmdline/apt-get.cc, simulation)
    const [, does, name, from, to] = /^(Inst|Remv) (\S+)(?: \[([^\]]+)\])?(?: \((\S+))?/.exec(line) ?? []
    return does && name ? [{ name, from: from ?? null, to: does === 'Inst' ? (to ?? null) : null }] : []
  })
  return { changes, digest: /^digest ([0-9a-f]{64})$/m.exec(output)?.[1] ?? null }
}

export type UpgradeState = {
  /** `cut-off`: the upgrade neither finished nor is running, because of a power failure or because it was killed. */
  state: 'none' | 'running' | 'ended' | 'cut-off'
  /** Exit status after the end; 0 is success. */
  status: number | null
  /** The digest of the package list that the upgrade installs. */
  digest: string | null
  /** Whether the node needs a reboot; null if the kernel of the next boot is not known. */
  rebootWanted: boolean | null
  /** The last lines of the upgrade's output. */
  log: string[]
}

/** Parses `packages-state`; null if the output is not valid. */
export function parseUpgradeState(output: string): UpgradeState | null {
  const [first = '', reboot = '', digest = '', ...log] = output.trimEnd().split('\n')
  const [, state, status] = /^state (none|running|ended|cut-off)(?: (\d+))?$/.exec(first) ?? []
  if (state !== 'none' && state !== 'running' && state !== 'ended' && state !== 'cut-off') return null
  return {
    state,
    status: status === undefined ? null : Number(status),
    digest: /^digest ([0-9a-f]{64})$/.exec(digest)?.[1] ?? null,
    rebootWanted: reboot === 'reboot yes' ? true : reboot === 'reboot no' ? false : null,
    log,
  }
}

export type Temperature = {
  /** The kernel's name of the chip, such as `coretemp` or `nvme`. */
  chip: string
  /** The label of the sensor, such as `Package id 0`; null if the chip gives none. */
  label: string | null
  celsius: number
}

/** Parses `temperatures`: lines such as `/sys/class/hwmon/hwmon0/temp1_input:45000`. */
export function parseTemperatures(output: string): Temperature[] {
  const values = new Map(
    output.split('\n').flatMap((line): [string, string][] => {
      const [, file, value] = /\/(hwmon\d+\/(?:name|temp\d+_(?:input|label))):(.*)$/.exec(line) ?? []
      return file && value ? [[file, value.trim()]] : []
    }),
  )
  return [...values]
    .filter(([file, value]) => file.endsWith('_input') && /^-?\d+$/.test(value))
    .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([file, value]) => ({
      chip: values.get(`${file.split('/')[0]}/name`) ?? '',
      label: values.get(file.replace('_input', '_label')) ?? null,
      celsius: Number(value) / 1000,
    }))
}

/** The state of the timer on a node that rolls back a network change unless the user confirms it. */
export type NetworkRollbackState = {
  /** `waiting`: the timer runs. `returned`: it has restored the former files. `kept`: the user confirmed in time. */
  state: 'none' | 'waiting' | 'returning' | 'returned' | 'kept'
  /** SHA-256 of the former file; null if there is none. */
  digest: string | null
  /** Seconds until the timer ends; 0 in any other state. */
  leftSec: number
  /** The network was reloaded without an error after the former files were restored. */
  reloaded: boolean
  /** SHA-256 of the current file. */
  file: string
}

/** Parses `interfaces-held`; null if the output is not valid. */
export function parseNetworkRollbackState(output: string): NetworkRollbackState | null {
  const [, state, digest = null, number] =
    /^state (none|waiting|returning|returned|kept)(?: ([0-9a-f]{64}))?(?: (\d+))?$/m.exec(output) ?? []
  const file = /^file ([0-9a-f]{64})$/m.exec(output)?.[1]
  if (file === undefined) return null
  if (state !== 'none' && state !== 'waiting' && state !== 'returning' && state !== 'returned' && state !== 'kept')
    return null
  return {
    state,
    digest,
    leftSec: state === 'waiting' ? Number(number ?? 0) : 0,
    reloaded: state === 'returned' && number === '0',
    file,
  }
}

const pathTypes = ['directory', 'device', 'other', 'missing'] as const
export type HostFileKind = (typeof pathTypes)[number]

/** Parses `path-types`. The list ends before the first path that did not answer, such as a mount that hangs. */
export function parsePathTypes(output: string): HostFileKind[] {
  const found = output.split('\n').map((line) => pathTypes.find((type) => type === line))
  return found.slice(0, [...found, undefined].indexOf(undefined)).filter((type) => type !== undefined)
}
