import { repairNode } from '@steward/causes/repairs'
import type { GuestWithoutMetrics, NodeWithoutMetrics } from '@steward/contracts'
import { expectedAbsenceSec, mayStillRun, reachOf } from '@steward/verdicts'
import { isDataDisk, isPveTrue, parseDisks, type Disk } from '@steward/pve-format'
import { defineRule, type ProblemSubject, type RuleMatch } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { type RuleInput, isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { dataDisksOf } from '../../helpers/guest-config.ts'
import {
  nodeMetricSubjects,
  guestSubjectsOnNode,
  nodeSubject,
  storageSubjectsOnNode,
  wasShutDownInOrder,
} from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * The guests of an offline node count as unknown, never as fine, although PVE still calls them running for five
 * minutes.
 */
export const nodeOffline = defineRule({
  id: 'node-offline',
  area: 'node',
  severity: 'warning',
  reveals: 'guest-names',
  traits: { urgency: 3, logUnit: null, isInCorosyncLog: true, node: 'offline' },
  causedBy: ['corosync', 'network', 'firewall'],
  needs: ['nodes', 'guests', 'storages', 'tasks'],
  wants: ['quorum', 'guestConfigs', 'storedDisks', 'networkChange'],
  atOnce: true,
  incident: 'begins',
  fix: 'bring-node-back',
  repairs: [repairNode],
  alsoRepairedBy: ['node-wake', 'cluster-wake', 'node-remove', 'node-rebuild'],
  check: ({ nodes, guests, storages, tasks, quorum, guestConfigs, storedDisks, networkChange }, { passed }) => [
    ...nodes.value
      .filter(
        (node) =>
          reachOf(node).isMember && (node.unknown === 'starting' || !passed(node.startedAt ?? 0, expectedAbsenceSec)),
      )
      .flatMap((node) => awaitedGuests(node, { guests, tasks, guestConfigs })),
    ...nodes.value
      .filter((node) => node.state === 'offline' && !node.ghost && !isToldOtherwise(node.name, quorum))
      .map(({ name, address, downSince }) => {
        // Templates are never started.
        const here = guests.value.filter((guest) => guest.node === name && !guest.template)
        const wanted = here.filter((guest) => guest.offOnPurpose === null && guest.state !== 'stopped')
        const disksOf = ({ id }: GuestWithoutMetrics) => lastKnownDisks(id, { guestConfigs, storedDisks })
        const movable = here.filter((guest) => disksOf(guest)?.every((disk) => isShared(disk, name, storages)))
        const running = tasks.value.filter((task) => task.node === name && task.unconfirmed)
        return {
          subject: nodeSubject(name),
          unsure: !isMissingInput(quorum) && mayStillRun(name, quorum.value),
          severity: wanted.length > 0 ? ('critical' as const) : ('warning' as const),
          ...(wanted.length > 0 && { impact: 'outage' as const }),
          params: {
            node: name,
            wanted: wanted.length,
            guests: here.length,
            movable: joinSorted(movable.map((guest) => guest.name ?? guest.id)),
            ...(here.length === 0
              ? { context: 'empty' }
              : movable.length === 0 && { context: here.every(disksOf) ? 'none' : 'unread' }),
            ...precedingChange(name, downSince, networkChange),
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
  ],
})

/** Steward's own network change, if the node was lost within two minutes of it. */
function precedingChange(
  node: string,
  downSince: NodeWithoutMetrics['downSince'],
  input: RuleInputs['networkChange'],
): { run: number; context: 'changed' } | null {
  const change = isMissingInput(input) ? null : input.value
  if (change?.node !== node || !downSince) return null
  return downSince >= change.at && downSince <= change.at + 120 ? { run: change.run, context: 'changed' } : null
}

/** After all nodes were off, Steward only finds their guests stopped this long after the boot. */
const readAfterBootSec = 180

/** A node's outage lasts until its guests run. Those that nothing will start, or that stay off, have their own rules. */
function awaitedGuests(
  node: NodeWithoutMetrics,
  { guests, tasks, guestConfigs }: Pick<RuleInput, 'guests' | 'tasks'> & Pick<RuleInputs, 'guestConfigs'>,
): RuleMatch[] {
  const isStarting = node.unknown === 'starting'
  if (isStarting ? node.shutdownAt !== null : wasShutDownInOrder(node, tasks.value)) return []
  const willStart = ({ id, ha }: GuestWithoutMetrics) =>
    ha === null
      ? !isMissingInput(guestConfigs) && isPveTrue(guestConfigs.read.get(id)?.value.values['onboot'])
      : !['stopped', 'disabled', 'ignored', 'error'].includes(ha)
  // HA or a user may have brought a guest here from a node that failed after this one had booted.
  const isFromElsewhere = ({ ha, downSince }: GuestWithoutMetrics) =>
    !isStarting && (downSince ?? 0) > (node.startedAt ?? 0) + (ha === null ? readAfterBootSec : 0)
  const awaited = guests.value.filter(
    (guest) =>
      guest.node === node.name &&
      guest.lostWithNode &&
      !isFromElsewhere(guest) &&
      (guest.unknown !== null || willStart(guest)),
  )
  if (awaited.length === 0) return []
  return [
    {
      subject: nodeSubject(node.name),
      impact: 'outage',
      mayPass: true,
      params: { node: node.name, names: joinSorted(awaited.map(({ id, name }) => name ?? id)), context: 'back' },
      evidence: [evidenceFrom(guests, 'guests that should run', awaited.length)],
    },
  ]
}

/** null if Steward has never read the guest's configuration. */
function lastKnownDisks(
  id: string,
  { guestConfigs, storedDisks }: Pick<RuleInputs, 'guestConfigs' | 'storedDisks'>,
): readonly Disk[] | null {
  const config = isMissingInput(guestConfigs) ? undefined : guestConfigs.read.get(id)
  if (config) return dataDisksOf(config.value)
  const stored = isMissingInput(storedDisks) ? undefined : storedDisks.value.get(id)
  return stored ? parseDisks(stored).filter(isDataDisk) : null
}

const isShared = ({ storage }: Disk, node: string, storages: RuleInput['storages']): boolean =>
  storages.value.some((row) => row.node === node && row.storage === storage && row.shared)

const viewOf = (name: string, quorum: RuleInputs['quorum']) =>
  isMissingInput(quorum) ? undefined : quorum.value.views.find((view) => view.node === name)

/** Whether another rule covers the node, because it is on but disconnected, or its services have stopped. */
const isToldOtherwise = (name: string, quorum: RuleInputs['quorum']): boolean => {
  const view = viewOf(name, quorum)
  const isSplit = !isMissingInput(quorum) && quorum.value.state === 'split' && view?.quorate === false
  return isSplit || ['no-file-system', 'no-daemon', 'silent'].includes(view?.notAsked ?? '')
}
