import type { ShutdownSummary, TranslatableMessage } from '@steward/contracts'
import { pveAct } from '../../acts.ts'
import { haSwitchStep } from '../../ha/arming.ts'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable, PveUnreachable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Step } from '../../step.ts'
import { isOutputKnown, output, type OutputLookup } from '../../text.ts'
import { nooutAct, readNoout, unavailableDataReason } from '../ceph.ts'
import { haRequestAct, startAllAct, startAtBootAct, startsAtBoot } from './acts.ts'
import { allNodesStep, checkStep, missingGuests, missingNodes, webPageSteps } from './final-checks.ts'
import { conditionOf, haIdOf, notRunning, readHaStates, readMembers } from './observe.ts'
import { guestStagesOf, haHandlingOf, keptGuestsOf } from './order.ts'
import type { GuestRef, OnlineNode, Readings, RunningGuest } from './readings.ts'
import { stepIds } from './step-ids.ts'
import { waitStep, type StartStep } from './wait-step.ts'

export type StartStage = { kind: ShutdownSummary['starts'][number]['kind']; steps: readonly Step[] }

/**
 * The steps that bring everything back. They also run after a failure or a cancel, so each first looks whether there is
 * anything to do. One that fails does not hold up the others, and a retry repeats it.
 */
export function startStagesOf(readings: Readings, known: OutputLookup): StartStage[] {
  const { ceph, held, nodes } = readings
  const { disarms, byRequest } = haHandlingOf(readings)
  const arm = disarms ? [armStep()] : []
  const kept = keptGuestsOf(readings)
  const guestStages = [kept, ...guestStagesOf(readings).toReversed()].filter(({ length }) => length > 0)
  const wakeable = nodes.length > 1 ? nodes.filter(({ mac }) => mac !== null) : []
  const stages: [StartStage['kind'], StartStep[]][] = [
    ['nodes', [offStep(nodes, known), ...wakeable.map(wakeStep), quorumStep(), nodesStep(nodes), tasksStep(nodes)]],
    ['nodes', held.map(releaseStep)],
    ['ceph', typeof ceph === 'object' && !ceph.noout ? cephSteps(ceph) : []],
    ['ha', byRequest ? arm : []],
    ...guestStages.flatMap((guests, at): typeof stages => [
      ['storage', guests.some(({ storages }) => storages.length > 0) ? [storageStep(guests, at)] : []],
      ['guests', guestSteps(guests, at, byRequest)],
    ]),
    ['ha', byRequest ? [] : arm],
    ['check', readings.running.length > 0 ? [checkStep(readings.running, byRequest)] : []],
    ['check', [allNodesStep(nodes)]],
    ['web-pages', webPageSteps(readings.running)],
  ]
  return stages.map(([kind, steps]) => ({
    kind,
    steps: steps.map((step) => ({ ...step, always: true, undo: 'nothing-to-undo' })),
  }))
}

const unlimitedSec = 365 * 86_400

function offStep(nodes: readonly OnlineNode[], known: OutputLookup): StartStep {
  const wasTold = ({ name }: OnlineNode) => isOutputKnown(known, output(stepIds.shutDown(name), 'name'))
  return {
    id: stepIds.off,
    title: say('cluster-shutdown.off'),
    act: null,
    isNeeded: async () => nodes.some(wasTold),
    async verify(pve) {
      const conditions = await Promise.all(nodes.map((node) => conditionOf(node, pve)))
      if (conditions.includes('new-boot')) return null
      const up = nodes.filter((_, at) => conditions[at] === 'same-boot')
      if (up.length === 0) throw new PveUnreachable('all nodes are off')
      // After a cancel, some nodes were never told to shut down.
      const going = up.filter(wasTold).map(({ name }) => name)
      return going.length === 0 ? null : say('cluster-shutdown.still-up', { names: listNames(going) })
    },
    waitSec: unlimitedSec,
  }
}

/** The first node that is back sends the packet, which needs no quorum. */
function wakeStep({ name }: OnlineNode): StartStep {
  const isOnline = async (pve: PveReader) => (await readMembers(pve)).online.includes(name)
  return {
    id: `wake-${name}`,
    title: say('wake.title', { node: name }),
    act: { ...pveAct('POST /nodes/{node}/wakeonlan', { path: { node: name }, node: null }), isDetached: true },
    isAlreadyDone: isOnline,
    verify: async (pve) => ((await isOnline(pve)) ? null : say('wake.not-yet', { node: name })),
    optional: true,
  }
}

/** Nothing can start without quorum, so the run pauses for it without a limit. */
const quorumStep = (): StartStep => ({
  id: 'quorum',
  title: say('cluster-shutdown.quorum'),
  act: null,
  async verify(pve) {
    if (!(await readMembers(pve)).isQuorate) throw new PveUnreachable('there is no quorum')
    return null
  },
})

export const lateNodeSec = 300

const nodesStep = (nodes: readonly OnlineNode[]): StartStep =>
  waitStep({
    id: 'nodes',
    title: say('cluster-shutdown.nodes'),
    verify: (pve) => missingNodes(nodes, pve),
    waitSec: lateNodeSec,
    optional: true,
  })

/** A guest that PVE is still starting, or after a cancel still shutting down, cannot be started. */
const tasksStep = (nodes: readonly OnlineNode[]): StartStep =>
  waitStep({
    id: 'tasks',
    title: say('cluster-shutdown.tasks'),
    async verify(pve) {
      const { online } = await readMembers(pve)
      const present = nodes.filter(({ name }) => online.includes(name))
      const areBusy = await Promise.all(present.map((node) => isBusyWithGuests(node, pve).catch(nullIfUnreadable)))
      const busy = present.flatMap(({ name }, at) => (areBusy[at] ? name : []))
      return busy.length === 0 ? null : say('cluster-shutdown.tasks-running', { names: listNames(busy) })
    },
    waitSec: 900,
    optional: true,
  })

/** The API answers before a booting node begins to start its guests, which it may also delay on purpose. */
async function isBusyWithGuests(node: OnlineNode, pve: PveReader): Promise<boolean> {
  const active = await pve.node.activeTasks(node.name)
  if (active.some(({ type }) => type === 'startall' || type === 'stopall')) return true
  if ((await conditionOf(node, pve)) !== 'new-boot') return false
  const ended = await pve.get('/nodes/{node}/tasks', { node: node.name, typefilter: 'startall', limit: 1 })
  return !ended.some(({ starttime }) => starttime >= node.boot.at)
}

/** Without quorum, `startall` would wait for ever. */
async function unavailableReason(node: string | null, pve: PveReader): Promise<TranslatableMessage | null> {
  const { online, isQuorate } = await readMembers(pve)
  if (!isQuorate) return say('cluster-shutdown.no-quorum')
  return node === null || online.includes(node) ? null : say('cluster-shutdown.node-missing', { node })
}

export const releaseStep = (guest: GuestRef): StartStep => ({
  id: stepIds.release(guest.vmid),
  title: say('cluster-shutdown.release', { name: guest.name }),
  act: startAtBootAct(guest, true),
  isAlreadyDone: async (pve) => (await startsAtBoot(guest, pve)) === true,
  guard: (pve) => unavailableReason(guest.node, pve),
  verify: async (pve) =>
    (await startsAtBoot(guest, pve)) ? null : say('cluster-shutdown.not-released', { name: guest.name }),
})

function cephSteps(ceph: Exclude<Readings['ceph'], string>): StartStep[] {
  const nodeToAsk = async (pve: PveReader) => {
    const { online } = await readMembers(pve)
    return online.includes(ceph.via) ? ceph.via : (online[0] ?? ceph.via)
  }
  const noout = async (pve: PveReader) => readNoout(await nodeToAsk(pve), pve)
  return [
    waitStep({
      id: 'ceph',
      title: say('cluster-shutdown.ceph'),
      verify: async (pve) => unavailableDataReason(await nodeToAsk(pve), pve),
      waitSec: 300,
      optional: true,
    }),
    {
      id: 'noout-end',
      title: say('ceph.noout-end'),
      act: nooutAct(ceph, false),
      isAlreadyDone: async (pve) => (await noout(pve)) === false,
      guard: (pve) => unavailableReason(ceph.isPinned ? ceph.via : null, pve),
      verify: async (pve) => ((await noout(pve)) === false ? null : say('ceph.noout-still-set')),
    },
  ]
}

/** After a boot, a new manager first waits for the former one's lock to expire. */
const armStep = (): StartStep => ({ ...haSwitchStep('arm', 'ignore'), waitSec: 300 })

function guestSteps(guests: readonly RunningGuest[], stage: number, byRequest: boolean): StartStep[] {
  const byHa = byRequest ? guests.filter(({ isHa }) => isHa) : []
  const others = guests.filter((guest) => !byHa.includes(guest))
  const startedByHa = waitStep({
    id: `started-${stage}`,
    title: say('cluster-shutdown.started', { names: joinGuestNames(byHa) }),
    verify: (pve) => missingGuests(byHa, pve),
    waitSec: 300,
    optional: true,
  })
  return [
    ...byHa.map(requestStep),
    ...[...Map.groupBy(others, ({ node }) => node)].map(([node, own]) => startStep(node, own, stage)),
    ...(byHa.length > 0 ? [startedByHa] : []),
  ]
}

/** A NAS needs minutes to boot, whether it is a guest of an earlier stage or a host of its own. */
const storageStep = (guests: readonly RunningGuest[], stage: number): StartStep =>
  waitStep({
    id: `storage-${stage}`,
    title: say('cluster-shutdown.storage', { names: listNames([...new Set(guests.flatMap((one) => one.storages))]) }),
    async verify(pve) {
      const { online } = await readMembers(pve)
      const waiting = (await notRunning(guests, online, pve)).filter(({ node }) => online.includes(node))
      const perNode = [...Map.groupBy(waiting, ({ node }) => node)].map(async ([node, own]) => {
        const active = await pve.safety.usage(node).catch(nullIfUnreadable)
        return own.flatMap(({ storages }) => storages).filter((storage) => !active?.has(storage))
      })
      const missing = [...new Set((await Promise.all(perNode)).flat())]
      return missing.length === 0 ? null : say('cluster-shutdown.storage-missing', { names: listNames(missing) })
    },
    waitSec: 600,
    optional: true,
  })

function requestStep(guest: GuestRef): StartStep {
  const isRequested = async (pve: PveReader) =>
    ((await readHaStates(pve)).get(haIdOf(guest))?.wanted ?? 'started') === 'started'
  return {
    id: `ha-started-${guest.vmid}`,
    title: say('cluster-shutdown.request-started', { name: guest.name }),
    act: haRequestAct(guest, 'started'),
    isAlreadyDone: isRequested,
    verify: async (pve) => ((await isRequested(pve)) ? null : say('ha.not-yet')),
  }
}

const startStep = (node: string, guests: readonly RunningGuest[], stage: number): StartStep => ({
  id: `start-${stage}-${node}`,
  title: say('cluster-shutdown.start', { node, names: joinGuestNames(guests) }),
  act: startAllAct(node, guests),
  isAlreadyDone: async (pve) => (await missingGuests(guests, pve)) === null,
  guard: (pve) => unavailableReason(node, pve),
  verify: (pve) => missingGuests(guests, pve),
})
