import type { ShutdownProgress, ShutdownSummary } from '@steward/contracts'
import { hasRunEnded, isScheduled, isStepFinished, outputLookupFor, type RunRecord } from '../../engine/record.ts'
import type { ClusterStop } from '../../server-traits.ts'
import { wakeableNodesOf } from './checks.ts'
import { keptGuestsOf } from './order.ts'
import type { Readings, RunningGuest } from './readings.ts'
import { startStagesOf } from './start-steps.ts'
import { stepIds } from './step-ids.ts'
import { stageSec } from './stop-guests.ts'
import { stopStagesOf, type StopStage } from './stop-steps.ts'

const estimatedSec = { qemu: 30, lxc: 10, ha: 30, write: 2, node: 60 }
const usualSec = ({ lastShutdownSec, kind, hang, timeoutSec }: RunningGuest): number =>
  hang ? timeoutSec : Math.max(1, lastShutdownSec ?? estimatedSec[kind])

function rowOf(stage: StopStage, readings: Readings): ShutdownSummary['stops'][number] {
  const row = { kind: stage.kind, steps: stage.steps.map(({ id }) => id) }
  const timed = (guests: readonly RunningGuest[], baseSec: number) => ({
    expectedSec: baseSec + stageSec(guests, usualSec),
    worstSec: baseSec + stageSec(guests, ({ timeoutSec }) => timeoutSec),
  })
  switch (stage.kind) {
    case 'guests': {
      const guests = readings.running.filter((guest) => stage.guests.includes(guest))
      return { ...row, names: guests.map(({ name }) => name), ...timed(guests, 0) }
    }
    case 'nodes': {
      const names = stage.nodes.map(({ name }) => name)
      const kept = keptGuestsOf(readings).filter(({ node }) => names.includes(node))
      return { ...row, names, ...timed(kept, estimatedSec.node) }
    }
    case 'boot-flags':
      return { ...row, names: stage.guests.map(({ name }) => name), ...timed([], estimatedSec.write) }
    case 'ha':
    case 'ceph':
      return { ...row, names: [], ...timed([], stage.kind === 'ha' ? estimatedSec.ha : estimatedSec.write) }
  }
}

/** The order and the times of a shutdown of everything, for its plan and its run. */
export function describeShutdown(readings: Readings): { shutdown: ShutdownSummary } {
  const starts = Map.groupBy(
    startStagesOf(readings, outputLookupFor({ steps: [] })).filter(
      ({ kind, steps }) => kind === 'storage' || steps.length > 0,
    ),
    ({ kind }) => kind,
  )
  return {
    shutdown: {
      name: readings.name,
      guests: readings.running.length,
      nodes: readings.nodes.map(({ name }) => name),
      ownNode: readings.self.node,
      wakeable: wakeableNodesOf(readings).map(({ name }) => name),
      outsideStorages: [...readings.outsideStorages],
      stops: stopStagesOf(readings).map((stage) => rowOf(stage, readings)),
      // Storage stands before the guests, also if only later ones wait for it.
      starts: [...starts]
        .map(([kind, stages]) => ({ kind, steps: stages.flatMap(({ steps }) => steps.map(({ id }) => id)) }))
        .filter(({ steps }) => steps.length > 0),
    },
  }
}

function progressOf(readings: Readings, run: RunRecord): ShutdownProgress | null {
  const at = run.steps.findIndex(({ id }) => id === stepIds.off)
  const off = run.steps[at]
  if (!off || isScheduled(run)) return null
  const isCutShort = !run.steps.slice(0, at).every(isStepFinished)
  const isBack = isStepFinished(off)
  const isTurning = run.cancelling || Boolean(run.outcome) || run.state === 'needs-attention' || hasRunEnded(run)
  const told = readings.nodes.map(({ name }) => run.steps.find(({ id }) => id === stepIds.shutDown(name)))
  // Steward does not see its own node go off.
  const sentAt = told.flatMap((step) => step?.intent?.at ?? [])
  return {
    phase: off.state === 'doing' && run.state === 'paused' ? 'off' : isBack || isTurning ? 'starting' : 'stopping',
    offSince: sentAt.length > 0 ? Math.max(...sentAt) : null,
    backAt: isBack ? off.endedAt : null,
    isCutShort: isCutShort && isTurning,
  }
}

export const describeStop = (readings: Readings, run: RunRecord): ClusterStop => ({
  progress: progressOf(readings, run),
  nodes: readings.nodes.map(({ name }) => name),
  wakeable: wakeableNodesOf(readings),
  guests: readings.running.map(({ vmid }) => String(vmid)),
})
