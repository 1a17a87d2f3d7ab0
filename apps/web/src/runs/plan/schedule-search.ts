import { propertiesOf, type RunPlan } from '@steward/contracts'
import type { search } from '../../routes/index.ts'

type Request = { runbook?: unknown; input?: unknown }
const fieldOf = (input: unknown, name: string): unknown => propertiesOf(input)[name]

function guestActionOf({ runbook, input }: Request): string | null {
  if (runbook === 'guest-snapshot') return 'snapshot'
  if (runbook === 'restore-test') return runbook
  if (runbook === 'guest-update') return 'guest-updates'
  const action = runbook === 'guest-power' ? fieldOf(input, 'action') : null
  return action === 'start' || action === 'shutdown' || action === 'reboot' ? action : null
}

/** The initial values of a schedule that repeats a plan; null if such a change cannot be repeated. */
export function scheduleSearchOf({ runbook, input }: Pick<RunPlan, 'runbook' | 'input'>): search.ScheduleSearch | null {
  const nodes = fieldOf(input, 'nodes')
  if (runbook === 'cluster-update')
    return {
      action: 'node-updates',
      ...(Array.isArray(nodes) && { nodes: nodes.join() }),
      guests: String(fieldOf(input, 'runningGuests')),
    }
  if (runbook === 'node-update')
    return {
      action: 'node-updates',
      nodes: String(fieldOf(input, 'node')),
      guests: String(fieldOf(input, 'runningGuests')),
    }
  const applications = fieldOf(input, 'applications')
  if (runbook === 'guests-update' && Array.isArray(applications) && applications.length > 0) {
    const all = (name: string) => [...new Set(applications.map((entry) => String(fieldOf(entry, name))))].join()
    const vmids = fieldOf(input, 'vmids')
    // One schedule updates either packages or applications.
    if (Array.isArray(vmids) && vmids.length > 0) return null
    return { action: 'application-updates', vmids: all('vmid'), applications: all('name') }
  }
  if (runbook === 'guests-update' || runbook === 'guest-update-check')
    return { action: runbook === 'guests-update' ? 'guest-updates' : runbook, vmids: String(fieldOf(input, 'vmids')) }
  const children = runbook === 'many' ? fieldOf(input, 'runs') : null
  const requests: Request[] = Array.isArray(children) ? children : [{ runbook, input }]
  const [action, ...others] = new Set(requests.map(guestActionOf))
  if (!action || others.length > 0) return null
  return { action, vmids: requests.map((request) => String(fieldOf(request.input, 'vmid'))).join() }
}
