import { propertiesOf, textPropertiesOf, type RunPlan, type RunRow } from '@steward/contracts'
import { serverNow } from '../../api/index.ts'

type Request = { runbook: string; input: unknown }
type Blocked = Pick<RunPlan, 'runbook' | 'input' | 'title'>

/**
 * The request whose form has the fields of a plan. For a prepared change it is the change that it prepares, and for an
 * ad-hoc batch that of the guest `vmid`.
 */
export function mainRequestOf(request: Request, vmid?: string): Request {
  const { runs } = propertiesOf(request.input)
  const children = Array.isArray(runs) ? runs.map(propertiesOf) : []
  const child = children.find((run) => textPropertiesOf(run['input'])['vmid'] === vmid) ?? children[0]
  const { runbook, input } = child ?? propertiesOf(request.input)
  return typeof runbook === 'string' ? { runbook, input } : request
}

const keptSec = 600
/** Steward's time is only known to the second. */
const skewSec = 2
let last: { cluster: string; plan: Blocked; wayOut: string; at: number } | null = null

/** The user leaves a blocked plan for the runbook `wayOut`, whose result then leads back. */
export function rememberBlocked(cluster: string, plan: Blocked, wayOut: string): void {
  last = { cluster, plan, wayOut, at: serverNow() - skewSec }
}

/** The plan that the user has left in order to start this run. */
export function blockedBefore(cluster: string, run: Pick<RunRow, 'runbook' | 'state' | 'startedAt'>): Blocked | null {
  if (last?.cluster !== cluster || last.wayOut !== run.runbook || run.state !== 'succeeded') return null
  return run.startedAt >= last.at && run.startedAt < last.at + keptSec ? last.plan : null
}
