import type { GuestWithoutMetrics } from '@steward/contracts'
import { defineRule, type ProblemSubject } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { type RuleInput, isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { dataDisksOf } from '../../helpers/guest-config.ts'
import { nodeMetricSubjects, guestSubjectsOnNode, nodeSubject, storageSubjectsOnNode } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * The guests of an offline node count as unknown, never as fine, although PVE still calls them running for five
 * minutes.
 */
export const nodeOffline = defineRule({
  id: 'node-offline',
  area: 'node',
  severity: 'warning',
  needs: ['nodes', 'guests', 'storages', 'tasks'],
  wants: ['quorum', 'guestConfigs'],
  atOnce: true,
  fix: 'bring-node-back',
  check: ({ nodes, guests, storages, tasks, quorum, guestConfigs }) =>
    nodes.value
      .filter((node) => node.state === 'offline' && !node.ghost && !isToldOtherwise(node.name, quorum))
      .map(({ name, address }) => {
        // Templates are never started.
        const here = guests.value.filter((guest) => guest.node === name && !guest.template)
        const wanted = here.filter((guest) => guest.offOnPurpose === null && guest.state !== 'stopped')
        const movable = here.filter((guest) => isOnShared(guest, { storages, guestConfigs }))
        const running = tasks.value.filter((task) => task.node === name && task.unconfirmed)
        return {
          subject: nodeSubject(name),
          unsure: mayLive(name, quorum),
          severity: wanted.length > 0 ? ('critical' as const) : ('warning' as const),
          ...(wanted.length > 0 && { impact: 'outage' as const }),
          params: {
            node: name,
            wanted: wanted.length,
            guests: here.length,
            movable: joinSorted(movable.map((guest) => guest.name ?? guest.id)),
            ...(here.length === 0
              ? { context: 'empty' }
              : movable.length === 0 && { context: isRead(here, guestConfigs) ? 'none' : 'unread' }),
          },
          evidence: [
            evidenceFrom(nodes, 'state', 'offline'),
            evidenceFrom(nodes, 'address', address),
            evidenceFrom(guests, 'guests that should run', wanted.length),
          ],
          explains: [
            nodeSubject(name),
            nodeSubject(name, 'statistics'),
            ...nodeMetricSubjects(name),
            nodeSubject(name, 'lrm'),
            { kind: 'cluster', id: 'votes' } satisfies ProblemSubject,
            ...guestSubjectsOnNode(name, guests),
            ...storageSubjectsOnNode(name, storages),
            ...running.map((task): ProblemSubject => ({ kind: 'task', id: task.id })),
          ],
        }
      }),
})

type Disks = { storages: RuleInput['storages']; guestConfigs: RuleInputs['guestConfigs'] }

/**
 * Whether all of a guest's disks are on shared storage, so that it can be started elsewhere once its node is known to
 * be off.
 */
function isOnShared({ id, node }: GuestWithoutMetrics, { storages, guestConfigs }: Disks): boolean {
  const config = isMissingInput(guestConfigs) ? undefined : guestConfigs.read.get(id)
  const isShared = (name: string | null) =>
    storages.value.some((row) => row.node === node && row.storage === name && row.shared)
  return config !== undefined && dataDisksOf(config.value).every(({ storage }) => isShared(storage))
}

/** For a node that was off when Steward started, the guests' disks are not known. */
const isRead = (guests: readonly GuestWithoutMetrics[], configs: RuleInputs['guestConfigs']): boolean =>
  guests.every(({ id }) => !isMissingInput(configs) && configs.read.has(id))

const viewOf = (name: string, quorum: RuleInputs['quorum']) =>
  isMissingInput(quorum) ? undefined : quorum.value.views.find((view) => view.node === name)

/**
 * Whether a node may still be alive: Steward is waiting for its response, or it responds to Steward but not to its
 * peers, in which case the next reading shows a split.
 */
const mayLive = (name: string, quorum: RuleInputs['quorum']): boolean => {
  const view = viewOf(name, quorum)
  return view !== undefined && (view.notAsked === 'not-yet' || view.online !== null)
}

/** Whether another rule covers the node, because it is on but disconnected, or its services have stopped. */
const isToldOtherwise = (name: string, quorum: RuleInputs['quorum']): boolean => {
  const view = viewOf(name, quorum)
  const isSplit = !isMissingInput(quorum) && quorum.value.state === 'split' && view?.quorate === false
  return isSplit || ['no-file-system', 'no-daemon', 'silent'].includes(view?.notAsked ?? '')
}
