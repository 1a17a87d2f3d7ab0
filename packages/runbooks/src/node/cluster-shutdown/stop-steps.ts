import { pveAct } from '../../acts.ts'
import { haSwitchStep } from '../../ha/arming.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Step } from '../../step.ts'
import { nooutAct, readNoout } from '../ceph.ts'
import { haRequestAct, startAtBootAct, startsAtBoot } from './acts.ts'
import { conditionOf, haIdOf, isOnNodeThatIsUp, isStillUp, readHaStates } from './observe.ts'
import { guestStagesOf, haHandlingOf, keptGuestsOf, nodeStagesOf } from './order.ts'
import type { GuestRef, OnlineNode, Readings, RunningGuest } from './readings.ts'
import { powerCheckStep, withoutStopping } from './power-cut.ts'
import { stepIds } from './step-ids.ts'
import { stopGuestsSteps } from './stop-guests.ts'

/** The steps of one row in the order of the shutdown. */
export type StopStage = { steps: readonly Step[] } & (
  | { kind: 'boot-flags' | 'guests'; guests: readonly GuestRef[] }
  | { kind: 'nodes'; nodes: readonly OnlineNode[] }
  | { kind: 'ha' | 'ceph' }
)

/** None of these steps has an undo, because the steps that bring everything back always run. */
const undo = 'nothing-to-undo'

export function stopStagesOf(readings: Readings): StopStage[] {
  const { held, ceph } = readings
  const { disarms, byRequest } = haHandlingOf(readings)
  const disarm: Step[] = disarms ? [{ ...haSwitchStep('disarm', 'ignore'), undo }] : []
  const released = byRequest ? keptGuestsOf(readings).filter(({ isHa }) => isHa) : []
  const guestStages = guestStagesOf(readings)
  const stages: StopStage[] = [
    { kind: 'ha', steps: byRequest ? released.map((guest) => requestStep(guest, 'ignored', readings)) : disarm },
    { kind: 'boot-flags', guests: held, steps: held.map(holdStep) },
    ...guestStages.map((guests, at) => ({ kind: 'guests' as const, guests, steps: guestSteps(guests, at, readings) })),
    { kind: 'ha', steps: byRequest ? [haIdleStep(readings), ...disarm] : [] },
    { kind: 'ceph', steps: typeof ceph === 'object' && !ceph.noout ? [nooutStep(ceph)] : [] },
    ...nodeStagesOf(readings).map((nodes, at) => ({
      kind: 'nodes' as const,
      nodes,
      steps: [...nodes.map(shutdownStep), nodesOffStep(nodes, at)],
    })),
  ]
  return (readings.isPowerCut ? onBattery(stages, readings) : stages).filter(({ steps }) => steps.length > 0)
}

function onBattery(stages: readonly StopStage[], { quorate }: Readings): StopStage[] {
  const firstOfNodes = stages.find(({ kind }) => kind === 'nodes')
  // Without quorum, neither HA nor a guest's settings can be changed.
  const possible = stages.filter(({ kind }) => quorate !== false || (kind !== 'ha' && kind !== 'boot-flags'))
  return possible.map((stage) => ({
    ...stage,
    steps: [
      ...(stage === firstOfNodes ? [powerCheckStep()] : []),
      ...stage.steps.map((step) => withoutStopping(step, stage.kind === 'ha')),
    ],
  }))
}

const holdStep = (guest: GuestRef): Step => ({
  id: stepIds.hold(guest.vmid),
  title: say('cluster-shutdown.hold', { name: guest.name }),
  act: startAtBootAct(guest, false),
  verify: async (pve) =>
    (await startsAtBoot(guest, pve)) === false ? null : say('cluster-shutdown.not-held', { name: guest.name }),
  optional: true,
  undo,
})

function guestSteps(guests: readonly RunningGuest[], stage: number, readings: Readings): Step[] {
  const byHa = haHandlingOf(readings).byRequest ? guests.filter(({ isHa }) => isHa) : []
  const requests = byHa.map((guest) => requestStep(guest, 'stopped', readings))
  return [...requests, ...stopGuestsSteps(guests, { stage, byHa, readings })]
}

const requestStep = (guest: GuestRef, state: 'stopped' | 'ignored', readings: Readings): Step => ({
  id: `ha-${state}-${guest.vmid}`,
  title: say(`cluster-shutdown.request-${state}`, { name: guest.name }),
  act: haRequestAct(guest, state),
  isNeeded: (pve) => isOnNodeThatIsUp(guest.node, readings, pve),
  verify: async (pve) => ((await readHaStates(pve)).get(haIdOf(guest))?.wanted === state ? null : say('ha.not-yet')),
  undo,
})

/** An agent that loses quorum only closes its watchdog if the manager has no started resource on its node. */
const haIdleStep = (readings: Readings): Step => ({
  id: 'ha-idle',
  title: say('cluster-shutdown.ha-idle'),
  act: null,
  async verify(pve) {
    const { serving = readings.nodes.map(({ name }) => name) } = (await pve.safety.ha()) ?? {}
    const busy = await Promise.all([...new Set(serving)].map((node) => isOnNodeThatIsUp(node, readings, pve)))
    return busy.includes(true) ? say('ha.not-yet') : null
  },
  waitSec: 180,
  undo,
})

const nooutStep = (ceph: Exclude<Readings['ceph'], string>): Step => ({
  id: 'noout',
  title: say('cluster-shutdown.noout'),
  act: nooutAct(ceph, true),
  verify: async (pve) => ((await readNoout(ceph.via, pve)) === true ? null : say('ceph.noout-not-set')),
  undo,
})

const shutdownStep = (node: OnlineNode): Step => ({
  id: stepIds.shutDown(node.name),
  title: say('node-power.title-shutdown', { node: node.name }),
  act: {
    ...pveAct('POST /nodes/{node}/status', {
      path: { node: node.name },
      parameters: { command: 'shutdown' },
      shell: ['systemctl', 'poweroff'],
      ...(node.route === 'own' && { at: { node: node.name } }),
    }),
    isDetached: true,
  },
  effects: [{ kind: 'stops-node', node: node.name, staysOff: true, withAllNodes: true }],
  isNeeded: (pve) => isStillUp(node, pve),
  verify: async (pve) =>
    (await conditionOf(node, pve)) === 'same-boot' ? say('node-power.not-yet', { node: node.name }) : null,
  // Later steps use this output to see that the node is going down.
  outputs: { name: async () => node.name },
  undo,
})

/** A node that hangs in its shutdown does not keep the others on: the power may be about to go. */
const nodesOffStep = (nodes: readonly OnlineNode[], stage: number): Step => ({
  id: `down-${stage}`,
  title: say('cluster-shutdown.down', { names: listNames(nodes.map(({ name }) => name)) }),
  act: null,
  async verify(pve) {
    const conditions = await Promise.all(nodes.map((node) => conditionOf(node, pve)))
    const up = nodes.flatMap(({ name }, at) => (conditions[at] === 'same-boot' ? name : []))
    return up.length === 0 ? null : say('cluster-shutdown.still-up', { names: listNames(up) })
  },
  waitSec: 600,
  optional: true,
  undo,
})
