import { diskReportSections } from '../disks/report.ts'
import type { FirewallFile } from '../firewall/file.ts'
import { renderGuestConfigFile } from '../guests/config-file.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { guestPortsOf, hasLink } from '../symptoms/network.ts'
import { listFiles } from '../terminal/files.ts'
import { toText } from '../terminal/program.ts'
import type { Guest } from '../world/guest.ts'
import { liveInterfaces, portsOf } from '../world/interfaces.ts'
import { macOfCard } from '../world/network-cards.ts'
import type { Node } from '../world/node.ts'
import { isSince } from '../world/pve-versions.ts'
import { isOnNode } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { redactReport } from './report-redaction.ts'

const output = (command: string, text = ''): string => `\n# ${command}\n${text}`
const file = (path: string, text: string | undefined): string =>
  output(`cat ${path}`, text || `cat: ${path}: No such file or directory\n`)
const directory = (pattern: string, files: readonly (readonly [string, string])[]): string =>
  `# output '${pattern}' file(s)\n${files.map(([path, text]) => output(`cat ${path}`, `${text}\n`)).join('')}`

const pairs = (values: object, separator: string): string[] =>
  Object.entries(values).flatMap(([key, value]) =>
    typeof value === 'string' || typeof value === 'number' ? `${key}${separator}${value}` : [],
  )
const stanza = (head: string, values: object): string =>
  toText([head, ...pairs(values, ' ').map((line) => `\t${line}`), ''])

const storageFile = ({ storages }: World): string =>
  [...storages.values()]
    .map(({ type, id, config, content, nodes }) =>
      stanza(`${type}: ${id}`, { ...config, content, nodes: nodes?.join() }),
    )
    .join('')

const firewallFile = ({ options, rules }: FirewallFile): string =>
  toText([
    '[OPTIONS]',
    ...pairs(options, ': '),
    '',
    '[RULES]',
    ...rules.map(({ type, action, enable, ...rest }) =>
      [`${enable ? '' : '|'}${String(type).toUpperCase()} ${action}`, ...pairs(rest, ' ')].join(' -'),
    ),
  ])

function firewallSection({ firewalls }: World, node: Node): string[] {
  const shared = [...firewalls]
    .filter(([scope]) => !scope.startsWith('node/'))
    .map(([scope, own]) => [`/etc/pve/firewall/${scope.split('/')[1] ?? 'cluster'}.fw`, firewallFile(own)] as const)
  const host = firewalls.get(`node/${node.name}`)
  return [
    directory('/etc/pve/firewall/.+\\.fw', shared),
    file('/etc/pve/local/host.fw', host && firewallFile(host)),
    ...(node.faults.noNat ? [output('iptables-save -c', '*nat\n:POSTROUTING ACCEPT [0:0]\nCOMMIT\n')] : []),
  ]
}

function linkLine(number: number, name: string, master: string | undefined, hasCarrier: boolean): string {
  const flags = hasCarrier ? 'BROADCAST,MULTICAST,UP,LOWER_UP' : 'NO-CARRIER,BROADCAST,MULTICAST,UP'
  return `${number}: ${name}: <${flags}> mtu 1500 qdisc noqueue ${master ? `master ${master} ` : ''}state ${hasCarrier ? 'UP' : 'DOWN'} group default qlen 1000`
}

/** A bond and its cards all use the address of the first card; `permaddr` is a card's own. */
function addresses(node: Node, guests: readonly Guest[]): string {
  const rows = liveInterfaces(node)
  const usedMac = (name: string, depth = 0): string => {
    const [port] = portsOf(rows.find(({ iface }) => iface === name) ?? {})
    return port === undefined || depth > 3 ? macOfCard(node, name) : usedMac(port, depth + 1)
  }
  // The node's cards are its PCI network devices, in their order.
  const cards = rows.filter(({ type }) => type === 'eth')
  const devices = (node.description.pci ?? []).filter((device) => String(device['class']).startsWith('0x02'))
  const lines = rows.flatMap((row, index) => {
    const address = devices[cards.indexOf(row)]?.['id']
    const name = String(row.iface)
    const master = rows.find((other) => portsOf(other).includes(name))
    const [own, used] = [usedMac(name), usedMac(master?.type === 'bond' ? String(master.iface) : name)]
    return [
      // The ports of its guests keep a bridge up.
      linkLine(index + 2, name, master && String(master.iface), row.type === 'bridge' || hasLink(node, name)),
      `    link/ether ${used} brd ff:ff:ff:ff:ff:ff ${own === used ? '' : `permaddr ${own} `}promiscuity 0${address ? ` parentbus pci parentdev ${String(address)}` : ''}`,
      ...(row.type === 'eth' ? [] : [`    ${String(row.type)} `]),
      ...(row.cidr === undefined ? [] : [`    inet ${String(row.cidr)} scope global ${name}`]),
    ]
  })
  const ports = guests
    .flatMap((guest) => guestPortsOf(node, guest))
    .flatMap(({ name, kind, master }, index) => [
      linkLine(rows.length + index + 2, name, master, true),
      `    link/ether fe${macOfCard(node, name).slice(2)} brd ff:ff:ff:ff:ff:ff promiscuity 1`,
      `    ${kind} `,
    ])
  return toText(['1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536', '    link/loopback 00:00:00:00:00:00', ...lines, ...ports])
}

/** Since pve-manager 9.2.7. */
const cardSettings = (node: Node): string[] =>
  liveInterfaces(node)
    .filter(({ type }) => type === 'eth')
    .map(({ iface }) => {
      const name = String(iface)
      const speed = hasLink(node, name) ? `${node.faults.linkMbit ?? 1000}Mb/s` : 'Unknown!'
      return output(`ethtool ${name}`, toText([`Settings for ${name}:`, `\tSpeed: ${speed}`]))
    })

const guestFiles = (guests: readonly Guest[], type: Guest['type'], folder: string): string =>
  directory(
    `/etc/pve/${folder}/\\d+\\.conf`,
    guests
      .filter((guest) => guest.type === type)
      .map((guest) => [`/etc/pve/${folder}/${guest.vmid}.conf`, renderGuestConfigFile(guest)]),
  )

/** pve-manager: PVE/Report.pm */
async function report(call: ApiCall): Promise<string> {
  const { world, node } = call
  const storages = [...world.storages.values()].filter((storage) => isOnNode(storage, node.name) && !storage.disabled)
  await call.storageAnswers(storages.map(({ id }) => id))
  const files = listFiles({ world, node })
  const own = (path: string) => file(path, files.get(path))
  const guests = world.guestsOn(node.name)
  const vnets = world.vnets.map(({ vnet, zone }) => stanza(`vnet: ${vnet}`, { zone })).join('')
  const sections: Record<string, string[]> = {
    'general system info': [
      output('hostname', `${node.name}\n`),
      file('/proc/cmdline', `BOOT_IMAGE=/boot/vmlinuz-${node.kernel} ro quiet\n`),
      output('pveversion --verbose', `proxmox-ve: ${world.pve}.0 (running kernel: ${node.kernel})\n`),
      own('/etc/hosts'),
      output('pvesubscription get', toText(pairs({ status: 'notfound', ...node.description.subscription }, ': '))),
      directory('/etc/apt/sources.list.d/.+\\.sources', [...node.sources]),
    ],
    'info about storage': [
      file('/etc/pve/storage.cfg', storageFile(world)),
      ...Object.entries(diskReportSections(world, node)).map(([command, text]) => output(command, text)),
    ],
    'info about virtual guests': [
      guestFiles(guests, 'qemu', 'qemu-server'),
      output('pct list'),
      guestFiles(guests, 'lxc', 'lxc'),
    ],
    'info about network': [
      output('ip -details -statistics address', addresses(node, guests)),
      own('/etc/network/interfaces'),
      directory('/etc/pve/sdn/.+\\.cfg', vnets === '' ? [] : [['/etc/pve/sdn/vnets.cfg', vnets]]),
      ...(isSince('9.2', world) ? cardSettings(node) : []),
    ],
    'info about firewall': firewallSection(world, node),
    'info about cluster': [
      output('cat /etc/pve/corosync.conf 2>/dev/null', files.get('/etc/pve/corosync.conf')),
      file('/etc/pve/datacenter.cfg', toText(pairs(world.options, ': '))),
    ],
    'info about jobs': [
      file('/etc/pve/jobs.cfg', world.jobs.map(({ id, ...job }) => stanza(`vzdump: ${id}`, job)).join('')),
    ],
  }
  const text = Object.entries(sections)
    .map(([title, parts]) => `\n==== ${title} ====\n${parts.join('')}`)
    .join('')
  // PVE does not decode what it has read.
  return Buffer.from(isSince('9.3', world) ? redactReport(text) : text).toString('latin1')
}

export const nodeReportHandlers: Handlers = { 'GET /nodes/{node}/report': report }
