import { propertiesOf, type RunbookId, type RunPlan, type ByRunbook } from '@steward/contracts'
import type { search } from '../../routes/index.ts'

type Input = Readonly<Record<string, unknown>>

/** The runbooks that a schedule can repeat for several guests, with its action. */
const guestActions: ReadonlyMap<unknown, (input: Input) => string | null> = new Map<
  RunbookId,
  (input: Input) => string | null
>([
  ['guest-power', ({ action }) => (action === 'start' || action === 'shutdown' || action === 'reboot' ? action : null)],
  ['guest-snapshot', () => 'snapshot'],
  ['guest-update', () => 'guest-updates'],
  ['restore-test', () => 'restore-test'],
])

/** The runbooks that are a whole run of a schedule. */
const searches: ByRunbook<(input: Input) => search.ScheduleSearch | null> = {
  'cluster-update': ({ nodes, runningGuests }) => ({
    action: 'node-updates',
    ...(Array.isArray(nodes) && { nodes: nodes.join() }),
    guests: String(runningGuests),
  }),
  'guest-update-check': ({ vmids }) => ({ action: 'guest-update-check', vmids: String(vmids) }),
  'guests-update': ({ vmids, applications }) => {
    if (!Array.isArray(applications) || applications.length === 0)
      return { action: 'guest-updates', vmids: String(vmids) }
    // One schedule updates either packages or applications.
    if (Array.isArray(vmids) && vmids.length > 0) return null
    const all = (name: string) => [...new Set(applications.map((entry) => String(propertiesOf(entry)[name])))].join()
    return { action: 'application-updates', vmids: all('vmid'), applications: all('name') }
  },
  'node-update': ({ node, runningGuests }) => ({
    action: 'node-updates',
    nodes: String(node),
    guests: String(runningGuests),
  }),
}

/** The initial values of a schedule that repeats a plan; null if such a change cannot be repeated. */
export function scheduleSearchOf({ runbook, input }: Pick<RunPlan, 'runbook' | 'input'>): search.ScheduleSearch | null {
  const searchOf = searches[runbook]
  if (searchOf) return searchOf(propertiesOf(input))
  const children = runbook === 'many' ? propertiesOf(input)['runs'] : null
  const requests: { runbook?: unknown; input?: unknown }[] = Array.isArray(children) ? children : [{ runbook, input }]
  const [action, ...others] = new Set(
    requests.map((child) => guestActions.get(child.runbook)?.(propertiesOf(child.input))),
  )
  if (!action || others.length > 0) return null
  return { action, vmids: requests.map((child) => String(propertiesOf(child.input)['vmid'])).join() }
}
