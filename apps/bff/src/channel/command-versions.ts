import type { ShellCommand } from '@steward/runbooks'

export type CommandName = ShellCommand['name']
/** As the dispatcher on a node has reported them. It lacks the commands that came later. */
export type CommandVersions = Readonly<Record<string, number>>

/**
 * For each command, a fingerprint of its shell source in each version, oldest first. When the source changes, a test
 * asks you to append the new one, which raises the version.
 */
export const commandHistory: Readonly<Record<CommandName, readonly string[]>> = {
  'guest-unlock': ['6f90b8d4'],
  'container-unmount': ['6f77f449'],
  'lock-holders': ['ff36d32b'],
  'path-types': ['6b0a1338'],
  'service-state': ['e9b0aa4c'],
  'guest-config-move': ['31a94525'],
  'service-log': ['32e1785c'],
  'service-restart': ['5bc506d2'],
  'pvecm-status': ['1ecb17ba'],
  'pvecm-nodes': ['55dbeded'],
  'corosync-links': ['0a8b1953'],
  'pvecm-expected': ['c31b5655'],
  'pvecm-delnode': ['80e3e338'],
  'pvecm-updatecerts': ['00f58fa7'],
  'qdevice-setup': ['9e8e0e3a'],
  'qdevice-remove': ['bc1f1bf5'],
  'ghost-list': ['2872e747'],
  'ghost-remove': ['3a564f36'],
  'ha-maintenance': ['34d30298'],
  'ghost-keys': ['e0cd5ca0'],
  'ghost-keys-remove': ['52b62b68'],
  'corosync-read': ['3cd77509'],
  'corosync-replace': ['b201dfa8'],
  'corosync-replace-local': ['1363e465'],
  'interfaces-read': ['a56e8785'],
  'interfaces-append': ['75eb0fba'],
  'interfaces-hold': ['b6931377'],
  'interfaces-keep': ['4178f043'],
  'interfaces-return': ['752ed46d'],
  'interfaces-held': ['4151c877'],
  'host-key': ['b11b8130'],
  'known-host-key': ['b11b8130'],
  'time-sources': ['d0c6dc46'],
  'time-state': ['05c9c6e9'],
  'apt-sources': ['b0c6fd5a'],
  'apt-sources-read': ['d08c993d'],
  'apt-sources-replace': ['7f943925'],
  'packages-preview': ['8afdf652'],
  'packages-upgrade': ['c5a26db2'],
  'packages-state': ['a44f93dc'],
  'guest-inspection-enabled': ['2e7de5c5'],
  'guest-inspection-run': ['db06d884'],
  'guest-inspection-attachments': ['dfcd6b71'],
  'guest-tests-enabled': ['c56da72f'],
  'guest-tests-run': ['a02f2ffb'],
  'guest-applications-enabled': ['909ce141'],
  'guest-applications-list': ['6edbc08f'],
  'guest-applications-count': ['06d738e3'],
  'guest-applications-health': ['09a6ff0f'],
  'guest-applications-start': ['8c8846bf'],
  'guest-applications-state': ['cfd05a54'],
  'guest-applications-restart': ['9e35f960'],
  'node-attachments': ['fa2a56f1'],
  'guest-updates-enabled': ['afbbd87e'],
  'guest-updates-count': ['83258458'],
  'guest-updates-health': ['95a5a2d5'],
  'guest-updates-start': ['00e7471f'],
  'guest-updates-state': ['822d1fa1'],
  'snippet-read': ['d19e4030'],
  'snippet-write': ['6444d88b'],
  'snippet-remove': ['e270aac6'],
  'zfs-snapshots': ['0e59d50a'],
  'space-report': ['a32ecfba'],
  'zfs-datasets': ['ae708949'],
  'zfs-damage': ['3342b786'],
  'zfs-scrub': ['5faebdd4'],
  'container-trim': ['5ef3b1d9'],
  'thin-pool-grow': ['34175c67'],
  'packages-clean': ['f30bfe2d'],
  'node-files': ['593964be'],
  temperatures: ['5ba1f96f'],
  'dispatcher-digest': ['f18612f0'],
  'command-versions': ['35647183'],
}

export const currentVersions: CommandVersions = Object.fromEntries(
  Object.entries(commandHistory).map(([name, fingerprints]) => [name, fingerprints.length]),
)

/**
 * These are sent to a dispatcher of any version, so their arguments and output must never change. Steward may be updated
 * while a network change waits for its confirmation, and the checksum tells an outdated dispatcher from none.
 */
export const sentToAnyVersion = new Set<string>([
  'interfaces-held',
  'interfaces-keep',
  'interfaces-return',
  'dispatcher-digest',
] satisfies CommandName[])

export const isCommandCurrent = (name: string, installed: CommandVersions): boolean =>
  sentToAnyVersion.has(name) || installed[name] === currentVersions[name]

/**
 * Callers take a switch's “yes” to mean that they can use the commands behind it, and would blame the container for
 * their silence. So the query of a switch is outdated with any of them.
 */
export function isCommandAvailable(name: string, installed: CommandVersions): boolean {
  const prefix = /^(.+-)enabled$/.exec(name)?.[1]
  const needed = prefix ? Object.keys(currentVersions).filter((other) => other.startsWith(prefix)) : [name]
  return needed.every((command) => isCommandCurrent(command, installed))
}

/** Reads the output of `command-versions`. */
export const parseCommandVersions = (output: string): CommandVersions =>
  Object.fromEntries(
    output.matchAll(/^([a-z-]{1,60}) (\d{1,6})$/gm).map(([, name = '', version]) => [name, Number(version)]),
  )
