import { callTargetOf, disconnectRiskOf } from '../acts.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { wasNeverSent, type EnginePorts } from './ports.ts'
import { mayHaveChanged, wasSent, type RunRecord } from './record.ts'
import { stepRecordOf, stopRun } from './states.ts'
import type { StepContext } from './step-end.ts'
import { outlastsRun, undoTemporarySteps } from './temporary.ts'
import { transition } from './transition.ts'

/**
 * Stops a run that needs a node which the cluster has lost. That node may never return, and a run that waits for it
 * would keep its guests from being repaired. The step keeps its state, so that a retry follows its task instead of
 * sending it again. False if the run has to wait instead: the node is online, or no other node can tell.
 */
export async function stopIfOffline(
  run: RunRecord,
  steps: readonly Step[],
  { node, ports }: { node: string; ports: EnginePorts },
): Promise<boolean> {
  const step = steps.find(({ id }) => !['done', 'skipped'].includes(stepRecordOf(run, id).state))
  // These steps expect an outage, and have their own timeouts.
  if (step?.confirmation || steps.some((other) => (run.undoing || other === step) && disconnectRiskOf(other.act)))
    return false
  if (step && isShuttingDown(run, step, node)) return false
  if (!(await isOffline(node, step, ports))) return false
  transition(run, { kind: 'problem', problem: say('engine.node-offline', { node }) })
  if (!(await undoTemporarySteps(run, steps, ports))) return true
  if (steps.some((candidate) => outlastsRun(candidate, steps) && mayHaveChanged(stepRecordOf(run, candidate.id))))
    await stopRun(run, 'needs-attention', ports)
  else await stopRun(run, 'failed', ports)
  return true
}

/** Whether the step has told this node to go down. Once the run continues, the step finds it off, and is done. */
const isShuttingDown = (run: RunRecord, { id, act, effects = [] }: Step, node: string): boolean =>
  act?.kind === 'pve' &&
  act.isDetached === true &&
  wasSent(stepRecordOf(run, id)) &&
  effects.some((effect) => effect.kind === 'stops-node' && effect.node === node)

async function isOffline(node: string, step: Step | undefined, { proof }: EnginePorts): Promise<boolean> {
  const at = callTargetOf(step?.act ?? null)
  // No other node can report a standalone node as offline.
  if (at && 'stranger' in at) return false
  try {
    const pve = at && 'cluster' in at ? await proof.at(at) : proof
    return (await pve.node.liveness(node)) !== 'online'
  } catch (error) {
    if (wasNeverSent(error)) return false
    throw error
  }
}

/** Waits shorter than this time out by themselves soon enough. */
const longWaitSec = 300

/**
 * Checks that the node of a long shell command is still up. Such a command has no task that could fail, so the run
 * would otherwise wait for hours on a node that is off.
 */
export async function assertShellNodeOnline({
  step: { act, waitSec = 0 },
  record,
  ports: { proof },
}: StepContext): Promise<void> {
  if (act?.kind !== 'shell' || (waitSec < longWaitSec && !record.byHand)) return
  // These commands bring a lost node back.
  if (/^(?:service|corosync|interfaces)-/.test(act.command.name)) return
  const { node } = act
  if ((await proof.cluster.nodes()).some(({ name, isMember }) => name === node && isMember)) return
  // An upgrade restarts the cluster's services, while the node keeps answering.
  const life = await proof.node.liveness(node)
  if (life !== 'online' && life !== 'answers') throw new PveUnreachable(`${node} is offline`, { node })
}
