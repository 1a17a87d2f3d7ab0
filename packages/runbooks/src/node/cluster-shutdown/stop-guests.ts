import { endTaskStep, stopAct } from '../../guest/power/waiting-tasks.ts'
import type { PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { joinGuestNames } from '../../shared/guest/read-guest.ts'
import type { Step } from '../../step.ts'
import { stopAllAct } from './acts.ts'
import { isOnNodeThatIsUp, listGuests, nullIfFailed } from './observe.ts'
import type { Readings, RunningGuest } from './readings.ts'
import { waitStep } from './wait-step.ts'

const undo = 'nothing-to-undo'
/** Allows for tasks that wait for a free worker, and for the stop after a timeout. */
const stopMarginSec = 120
/** PVE shuts down at least this many guests of a node at a time, on all but the smallest nodes. */
const workersPerNode = 3

/** How long a stage lasts if each guest takes this long. Nodes work side by side. */
export function stageSec(guests: readonly RunningGuest[], secOf: (guest: RunningGuest) => number): number {
  const perNode = [...Map.groupBy(guests, ({ node }) => node).values()].map((own) => own.map(secOf))
  const sumOf = (times: number[]) => times.reduce((sum, time) => sum + time, 0)
  return Math.ceil(Math.max(0, ...perNode.flatMap((times) => [...times, sumOf(times) / workersPerNode])))
}

/** `byHa`: the guests that HA has been asked to shut down. */
type Stage = { stage: number; byHa: readonly RunningGuest[]; readings: Readings }

/**
 * Shuts down the guests of one stage. `stopall` ends with OK even if it has reached none of them, so each guest is
 * watched. One that outlasts its timeout never keeps its node on: it is stopped, or else left to the node's shutdown.
 */
export function stopGuestsSteps(guests: readonly RunningGuest[], { stage, byHa, readings }: Stage): Step[] {
  const others = guests.filter((guest) => !byHa.includes(guest))
  const stops = [...Map.groupBy(others, ({ node }) => node)].map(([node, own]): Step => ({
    id: `stop-${stage}-${node}`,
    title: say('cluster-shutdown.stop', { node, names: joinGuestNames(own) }),
    act: stopAllAct(node, own),
    isNeeded: (pve) => isOnNodeThatIsUp(node, readings, pve),
    verify: async (pve) => stillRunningText(await stillRunning(own, readings, pve)),
    undo,
  }))
  const forced = guests.flatMap((guest) => forceSteps(guest, readings))
  return [...stops, waitUntilStopped(guests, { stage, byHa, readings }), ...forced]
}

function waitUntilStopped(guests: readonly RunningGuest[], { stage, byHa, readings }: Stage): Step {
  const limitSec = stageSec(guests, ({ timeoutSec }) => timeoutSec)
  let since: number | undefined
  async function isOverdue(guest: RunningGuest, waitedSec: number, pve: PveReader): Promise<boolean> {
    const [first] = guest.hang?.tasks ?? []
    if (first) return Math.max(waitedSec, pve.now() - first.startedAt) >= guest.timeoutSec
    if (waitedSec < limitSec || byHa.includes(guest)) return false
    const active = await pve.node.activeTasks(guest.node).catch(nullIfFailed)
    return active?.some(({ type }) => type === 'stopall') === false
  }
  return {
    ...waitStep({
      id: `stopped-${stage}`,
      title: say('cluster-shutdown.stopped', { names: joinGuestNames(guests) }),
      async verify(pve) {
        const waitedSec = pve.now() - (since ??= pve.now())
        const left = await stillRunning(guests, readings, pve)
        const overdue = await Promise.all(left.map((guest) => isOverdue(guest, waitedSec, pve)))
        return overdue.includes(false) ? stillRunningText(left) : null
      },
      waitSec: limitSec + stopMarginSec,
      optional: true,
    }),
    async remark(pve) {
      const left = (await stillRunning(guests, readings, pve, { withLocked: true })).filter(
        ({ hang }) => !hang?.endedBy,
      )
      return left.length === 0 ? null : leftToNodeText(left)
    },
    undo,
  }
}

function forceSteps(guest: RunningGuest, readings: Readings): Step[] {
  const { vmid, node, name, hang } = guest
  if (!hang?.endedBy) return []
  const isRunning = async (pve: PveReader) => (await stillRunning([guest], readings, pve)).length > 0
  const ends = (hang.endedBy === 'stop-task' ? hang.tasks : []).map((task, at) => ({
    ...endTaskStep(node, task),
    id: `end-task-${vmid}-${at}`,
  }))
  const stop: Step = {
    id: `force-${vmid}`,
    title: say('rescue.step-overrule', { name }),
    act: stopAct(guest, hang.endedBy === 'overrule'),
    verify: async (pve) => ((await isRunning(pve)) ? leftToNodeText([guest]) : null),
    // HA accepts the request at once and acts 10 to 40 s later (docs/dev/pve-behaviour.md §4.6).
    waitSec: guest.isHa ? 60 : 20,
    explainFailure: () => leftToNodeText([guest]),
    remark: async () => say('cluster-shutdown.forced', { name }),
    undo,
  }
  return [...ends, stop].map((step) => ({
    ...step,
    isNeeded: isRunning,
    optional: true,
    continuesAfterFailure: true,
    undo,
  }))
}

const stillRunningText = (guests: readonly RunningGuest[]) =>
  guests.length === 0 ? null : say('cluster-shutdown.still-running', { names: joinGuestNames(guests) })

const leftToNodeText = (guests: readonly RunningGuest[]) =>
  say('cluster-shutdown.left-to-node', { names: joinGuestNames(guests) })

/** PVE refuses to shut down a locked guest, so it is not waited for. Its node ends the backup that usually holds the lock. */
async function stillRunning(
  guests: readonly RunningGuest[],
  readings: Readings,
  pve: PveReader,
  { withLocked = false } = {},
): Promise<RunningGuest[]> {
  const perNode = [...Map.groupBy(guests, ({ node }) => node)].map(async ([node, own]) => {
    if (!(await isOnNodeThatIsUp(node, readings, pve))) return []
    const listed = await listGuests(node, pve).catch(nullIfUnreadable)
    const busy = listed?.flatMap(({ vmid, isRunning, lock }) =>
      isRunning && (withLocked || lock === null) ? vmid : [],
    )
    return own.filter(({ vmid }) => busy?.includes(vmid) ?? true)
  })
  return (await Promise.all(perNode)).flat()
}
