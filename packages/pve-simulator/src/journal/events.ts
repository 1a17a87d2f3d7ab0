import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** A journal entry. `time` is in Unix seconds, and `unit` is the systemd unit without `.service`, or `kernel`. */
export type JournalEntry = {
  readonly time: number
  readonly unit: string
  readonly source: string
  readonly text: string
}

const keptEvents = 2000
const events = new WeakMap<Node, JournalEntry[]>()

/** The journal entries that cannot be derived from the node's current state. */
export const loggedEventsOf = (node: Node): readonly JournalEntry[] => events.get(node) ?? []

const add = (node: Node, entries: readonly JournalEntry[]): void =>
  void events.set(node, [...loggedEventsOf(node), ...entries].slice(-keptEvents))

const bySystemd = (time: number, unit: string, text: string): JournalEntry => ({
  time,
  unit,
  source: 'systemd[1]',
  text,
})

export function serviceEntries(node: Node, service: string, time: number): JournalEntry[] {
  const unit = service === 'sshd' ? 'ssh' : service
  const texts = {
    running: [`Starting ${unit}.service...`, `Started ${unit}.service.`],
    dead: [`Stopping ${unit}.service...`, `${unit}.service: Deactivated successfully.`, `Stopped ${unit}.service.`],
    failed: [
      `${unit}.service: Main process exited, code=exited, status=1/FAILURE`,
      `${unit}.service: Failed with result 'exit-code'.`,
    ],
  }[node.services.get(service) ?? 'dead']
  return texts.map((text) => bySystemd(time, unit, text))
}

export function bootEntries(node: Node, time: number, kernel: string): JournalEntry[] {
  const fromKernel = [
    `Linux version ${kernel} (build@proxmox) #1 SMP PREEMPT_DYNAMIC`,
    `Command line: BOOT_IMAGE=/boot/vmlinuz-${kernel} root=/dev/mapper/pve-root ro quiet`,
    `smp: Brought up 1 node, ${node.cpus} CPUs`,
    '[drm] Initialized i915 1.6.0 for 0000:00:02.0 on minor 0',
    'vmbr0: port 1(eno1) entered forwarding state',
  ].map((text) => ({ time, unit: 'kernel', source: 'kernel', text }))
  const units = ['chrony', 'ssh', 'pve-cluster', 'cron', 'pvestatd', 'pvedaemon', 'pveproxy', 'pvescheduler']
  return [...fromKernel, ...units.map((unit) => bySystemd(time, unit, `Started ${unit}.service.`))]
}

export const logService = (world: World, node: Node, service: string): void =>
  add(node, serviceEntries(node, service, world.seconds()))

export const logUnitStart = (world: World, node: Node, unit: string): void =>
  add(node, [
    bySystemd(world.seconds(), unit, `Started ${unit}.service - [systemd-run] /usr/bin/true.`),
    bySystemd(world.seconds(), unit, `${unit}.service: Deactivated successfully.`),
  ])

/** Each line is `SOURCE: TEXT`, as in `kernel: nfs: server nas OK`. */
export function logLines(node: Node, time: number, lines: readonly string[]): void {
  const entries = lines.map((line) => {
    const [source = '', ...text] = line.split(': ')
    return { time, unit: source.replace(/\[\d+\]$/, ''), source, text: text.join(': ') }
  })
  add(node, entries)
}

/** Logs a reboot. Call it before updating the node's boot time and kernel. */
export function logBoot(world: World, node: Node): void {
  add(node, bootEntries(node, world.seconds(), node.nextKernel))
  downtimes.set(node, [...downtimesOf(node), { from: node.lostAt / 1000, to: world.seconds() }])
  if (!firstBoots.has(node)) firstBoots.set(node, firstBootOf(node))
}

const erasures = new WeakMap<Node, number>()
export const eraseJournal = (world: World, node: Node): void => void erasures.set(node, world.seconds())
/** Nothing up to this second is left. */
export const journalErasedAt = (node: Node): number => erasures.get(node) ?? 0

const downtimes = new WeakMap<Node, { from: number; to: number }[]>()
export const downtimesOf = (node: Node) => downtimes.get(node) ?? []

const firstBoots = new WeakMap<Node, { time: number; kernel: string }>()
/** The boot before the simulation began. */
export const firstBootOf = (node: Node) =>
  firstBoots.get(node) ?? { time: Math.floor(node.bootedAt / 1000), kernel: node.kernel }

export const linkDownMessage = (id: number): string => `  [KNET  ] link: host: ${id} link: 0 is down`

export function logMembershipChange(world: World, node: Node, before: ReadonlySet<string>): void {
  const all = world.members()
  const left = all.filter(({ name }) => before.has(name) && !node.members.has(name))
  // The initial membership of a simulation is long established, so it is not logged.
  if (left.length === 0 && loggedEventsOf(node).length === 0) return
  const present = all.filter(({ name }) => node.members.has(name)).map(({ id }) => id)
  const texts = [
    ...left.map(({ id }) => linkDownMessage(id)),
    ...(left.length > 0 ? ['  [TOTEM ] A processor failed, forming new configuration.'] : []),
    node.quorate
      ? '  [QUORUM] This node is within the primary component and will provide service.'
      : '  [QUORUM] This node is within the non-primary component and will NOT provide any services.',
    `  [QUORUM] Members[${present.length}]: ${present.join(' ')}`,
  ]
  add(
    node,
    texts.map((text) => ({ time: world.seconds(), unit: 'corosync', source: 'corosync[812]', text })),
  )
  if (!node.quorate) logLines(node, world.seconds(), ['pmxcfs[801]: [status] notice: node lost quorum'])
}
