import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** As PVE writes it (pve-cluster: src/PVE/Corosync.pm). */
export function corosyncText(world: World): string {
  const nodes = world
    .members()
    .map(
      (one) =>
        `  node {\n    name: ${one.name}\n    nodeid: ${one.id}\n    quorum_votes: ${one.votes}\n    ring0_addr: ${one.ip}\n${one.secondIp === undefined ? '' : `    ring1_addr: ${one.secondIp}\n`}  }\n`,
    )
  const { name, version } = world.cluster ?? { name: '', version: 0 }
  const second = world.members().some((one) => one.secondIp !== undefined)
  return [
    'logging {\n  debug: off\n  to_syslog: yes\n}\n\n',
    `nodelist {\n${nodes.join('')}}\n\n`,
    'quorum {\n  provider: corosync_votequorum\n}\n\n',
    `totem {\n  cluster_name: ${name}\n  config_version: ${version}\n  interface {\n    ${linkKeyOf(world)}: 0\n  }\n${second ? `  interface {\n    ${linkKeyOf(world)}: 1\n  }\n` : ''}`,
    '  ip_version: ipv4-6\n  link_mode: passive\n  secauth: on\n  version: 2\n}\n',
  ].join('')
}

/** Corosync's parser stops at the first section that does not open or close. */
export const hasBrokenCorosync = ({ corosyncFile = '' }: Node): boolean =>
  corosyncFile.split('{').length !== corosyncFile.split('}').length

/** A cluster that was created before corosync 3 keeps the old name of a link's number. */
export const linkKeyOf = ({ cluster }: World): string => (cluster?.ringnumbers ? 'ringnumber' : 'linknumber')
