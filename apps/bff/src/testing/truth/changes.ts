import type { FindingRow, RunPlan } from '@steward/contracts'
import type { LabRequest } from '../../changes/runs/testing/outages/lab.ts'
import type { SeededRandom } from '../../changes/runs/testing/promises/draw.ts'
import { params } from '../../changes/runs/testing/world.ts'
import { plansOf } from '../repairs.ts'
import { nodes, vmids, type Lab } from './lab.ts'
import type { Truth } from './truth.ts'

/** Chooses something that a user might do next. */
export type Change = (lab: Lab, random: SeededRandom) => LabRequest | Promise<LabRequest>

export const readWarnings = async ({ world }: Lab): Promise<FindingRow[]> =>
  (await world.root.call('listFindings', { params })).rows.filter(
    ({ state, severity }) => state !== 'resolved' && severity !== 'notice',
  )

const onGuest =
  (runbook: string, more: (random: SeededRandom) => object): Change =>
  (_, random) => ({ runbook, input: { vmid: random.one(vmids), ...more(random) } })

export const changes = {
  async 'offered repair'(lab, random) {
    const offers = (await readWarnings(lab)).flatMap(plansOf)
    return random.one(offers)
  },
  start: onGuest('guest-power', () => ({ action: 'start' })),
  reboot: onGuest('guest-power', () => ({ action: 'reboot' })),
  migration: onGuest('guest-migrate', (random) => ({ target: random.one(nodes) })),
  snapshot: onGuest('guest-snapshot', (random) => ({ name: random.one(['first', 'second']) })),
  backup: onGuest('guest-backup', (random) => ({ storage: random.one(['nas', 'offsite']) })),
  'node reboot': (_, random) => ({ runbook: 'node-power', input: { node: random.one(nodes), command: 'reboot' } }),
  async restore(lab, random) {
    const { backups, guests } = await lab.truth()
    // Nobody can know that an untested backup is damaged.
    const tested = backups.filter(({ volid }) => lab.testedBackups.has(volid))
    const { vmid, volid } = random.one(tested.length > 0 ? tested : backups.filter(({ damaged }) => !damaged))
    const from = guests.find((guest) => guest.vmid === vmid)?.node
    return { runbook: 'guest-restore', input: { vmid, archive: volid, from, over: true } }
  },
  async 'network change'({ world }, random) {
    const node = random.one(nodes)
    const set = random.one([{ cidr: '192.168.1.99/24', address: '192.168.1.99' }, { bridge_ports: '' }])
    await world.simulator.event('network-stage', { node, iface: 'vmbr0', set })
    return { runbook: 'network-apply', input: { node } }
  },
} satisfies Record<string, Change>

/** What a run has stopped, reset or deleted although its plan did not name it. */
export function findUnnamedDamage(plan: RunPlan, before: Truth, after: Truth): string[] {
  const { subject, steps, effects, impact } = plan
  const warnings = plan.checks.filter(({ level }) => level !== 'ok')
  const said = JSON.stringify([subject, steps, effects, impact, warnings])
  const isNamed = (name: string | number) => RegExp(`\\b${name}\\b`).test(said)
  const isInterrupted = (old: Truth['nodes'][number], now?: Truth['nodes'][number]) =>
    old.fault === null && (now?.fault !== null || now.startedAt !== old.startedAt)
  const damage: string[] = []
  const stoppedNodes = before.nodes.filter((node, index) => isInterrupted(node, after.nodes[index]))
  for (const { name } of stoppedNodes) if (!isNamed(name)) damage.push(`node ${name} was reset or lost quorum`)
  for (const guest of before.guests) {
    const now = after.guests.find(({ vmid }) => vmid === guest.vmid)
    const isCovered = isNamed(guest.vmid) || stoppedNodes.some(({ name }) => name === guest.node)
    if (!now || now.disks < guest.disks) damage.push(`${guest.name} lost its disks`)
    else if (isInterrupted(guest, now) && !isCovered) damage.push(`${guest.name} was stopped`)
    for (const name of guest.snapshots)
      if (!now?.snapshots.includes(name) && !isNamed(name)) damage.push(`snapshot ${name} was deleted`)
  }
  for (const { volid } of before.backups)
    if (!after.backups.some((backup) => backup.volid === volid) && !said.includes(volid))
      damage.push(`${volid} was deleted`)
  return damage
}
