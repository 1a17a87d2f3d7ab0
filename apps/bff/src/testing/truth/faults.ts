import type { SeededRandom } from '../../changes/runs/testing/promises/draw.ts'
import { cluster } from '../../changes/runs/testing/world.ts'
import { nodes, vmids, vms, type Lab } from './lab.ts'

/** Breaks something behind Steward's back, and returns what. */
export type Fault = (lab: Lab, random: SeededRandom) => Promise<string | number>

const event =
  (type: string, field: string, choices: readonly (string | number)[], more: object = {}): Fault =>
  async ({ world }, random) => {
    const choice = random.one(choices)
    await world.simulator.event(type, { [field]: choice, ...more })
    return choice
  }

/** A fault that only a running guest can have. */
const inGuest =
  (type: string, choices: readonly number[], more: object = {}): Fault =>
  async (lab, random) => {
    const working = (await lab.truth()).guests.filter(({ vmid, fault }) => fault === null && choices.includes(vmid))
    const candidates = working.map(({ vmid }) => vmid)
    return event(type, 'vmid', candidates, more)(lab, random)
  }

async function pass(lab: Lab, seconds: number): Promise<void> {
  for (let passed = 0; passed < seconds; passed += 15) {
    await lab.truth()
    await lab.stepInSync(15)
  }
}

export const faults = {
  'service crashes': inGuest('guest-service-crash', vmids),
  'guest is killed': inGuest('guest-set', vmids, { state: 'stopped' }),
  'disk write fails': inGuest('guest-set', vms, { state: 'io-error' }),
  'kernel panics': inGuest('guest-set', vms, { state: 'guest-panicked' }),
  'QEMU freezes': inGuest('guest-set', vms, { behaviour: 'frozen-qemu' }),
  'card is disconnected': inGuest('guest-card-set', vmids, { options: { link_down: '1' } }),
  'port leaves its bridge': inGuest('guest-faults-set', vmids, { faults: { loosePort: true } }),
  'system does not boot': inGuest('guest-faults-set', vms, { faults: { boot: { firmware: 'ovmf' } } }),
  'boot ends in emergency mode': inGuest('guest-faults-set', vms, { faults: { boot: { damaged: 'fstab' } } }),
  'VPN takes the subnet': inGuest('guest-faults-set', vmids, { faults: { vpnRoute: true } }),
  async 'VLAN is not carried'(lab, random) {
    for (const node of nodes)
      await lab.world.simulator.event('bridge-vlans-set', { node, bridge: 'vmbr0', vids: '2-20' })
    return inGuest('guest-card-set', vmids, { options: { tag: '30' } })(lab, random)
  },
  'node loses power': event('node-power-off', 'node', nodes),
  async 'node loses power twice'(lab, random) {
    const node = random.one(nodes)
    for (const type of ['node-power-off', 'node-power-on', 'node-power-off', 'node-power-on']) {
      await lab.world.simulator.event(type, { node })
      await pass(lab, random.one([240, 30, 90]))
    }
    return node
  },
  /** As under a heavy load: its answers are late, and its statistics pause. Nothing has failed, so nothing is sent. */
  async 'node is slow'(lab, random) {
    const { simulator } = lab.world
    const [node, before] = [random.one(nodes), lab.messages.length]
    await simulator.event('latency', { node, ms: 4000 })
    for (const service of ['pmxcfs', 'pvedaemon']) {
      await simulator.event(`${service}-freeze`, { node })
      await pass(lab, 45)
      await simulator.event(`${service}-thaw`, { node })
      await pass(lab, 30)
    }
    await simulator.event('latency', { node, ms: 0 })
    const alarm = lab.messages.slice(before).find(({ title }) => /respond|pvestatd|unreachable/.test(title))
    if (alarm) throw new Error(`a slow node sent “${alarm.title}”`)
    return node
  },
  'storage goes offline': event('storage-offline', 'storage', ['nas', 'offsite', 'local-lvm']),
  'storage fills up': event('storage-fill', 'storage', ['nas', 'offsite', 'local-lvm'], { percent: 100 }),
  async 'node is cut off'({ world }, random) {
    const node = random.one(nodes)
    await world.simulator.event('network-cut', { groups: [[node], nodes.filter((other) => other !== node)] })
    return node
  },
  async 'job fails'(lab, random) {
    const storage = await event('storage-read-only', 'storage', ['offsite', 'nas'])(lab, random)
    await lab.passNight()
    return storage
  },
  async 'backup is damaged'(lab, random) {
    const vmid = await inGuest('backups-damage', vmids)(lab, random)
    const plan = await lab.world.plan('restore-test', { vmid })
    if (plan.blocked) return vmid
    const [newest] = (await lab.world.root.call('listBackups', { params: { cluster, vmid: String(vmid) } })).rows
    await lab.carryOut(plan)
    if (newest) lab.testedBackups.add(newest.volid)
    return vmid
  },
} satisfies Record<string, Fault>
