import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** Renders corosync.conf as PVE writes it (pve-cluster: src/PVE/Corosync.pm). */
export function renderCorosyncConf(world: World): string {
  const nodes = world
    .members()
    .map(
      (member) =>
        `  node {\n    name: ${member.name}\n    nodeid: ${member.id}\n    quorum_votes: ${member.votes}\n    ring0_addr: ${member.ringIp ?? member.ip}\n${member.secondIp === undefined ? '' : `    ring1_addr: ${member.secondIp}\n`}  }\n`,
    )
  const { name, version } = world.cluster ?? { name: '', version: 0 }
  const second = world.members().some((member) => member.secondIp !== undefined)
  return [
    'logging {\n  debug: off\n  to_syslog: yes\n}\n\n',
    `nodelist {\n${nodes.join('')}}\n\n`,
    'quorum {\n  provider: corosync_votequorum\n}\n\n',
    `totem {\n  cluster_name: ${name}\n  config_version: ${version}\n  interface {\n    ${linkKeyOf(world)}: 0\n  }\n${second ? `  interface {\n    ${linkKeyOf(world)}: 1\n  }\n` : ''}`,
    '  ip_version: ipv4-6\n  link_mode: passive\n  secauth: on\n  version: 2\n}\n',
  ].join('')
}

/** Whether a node's corosync.conf has unbalanced braces, at which corosync's parser stops. */
export const hasBrokenCorosync = ({ corosyncFile = '' }: Node): boolean =>
  corosyncFile.split('{').length !== corosyncFile.split('}').length

/** The corosync.conf key for a link's number. A cluster created before corosync 3 keeps the old name, `ringnumber`. */
export const linkKeyOf = ({ cluster }: World): string => (cluster?.ringnumbers ? 'ringnumber' : 'linknumber')
