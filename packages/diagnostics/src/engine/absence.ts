import type { FindingRow, GuestWithoutMetrics, StorageRow } from '@steward/contracts'
import { guestVerdict, storageVerdict, nodeVerdict } from '@steward/verdicts'
import { onlineNodesOf } from '../helpers/nodes.ts'
import { isStartTask } from '../helpers/task-kinds.ts'
import { isPersistentProblem } from './confirmation.ts'
import type { Absence, AnyRule } from './define-rule.ts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { isMissingInput, type RuleInput, type RuleInputs } from './rule-input.ts'

const byId = memoizeByObject(({ value }: RuleInput['guests']) => new Map(value.map((guest) => [guest.id, guest])))

const isMeasured = (row: StorageRow): boolean => ['usable', 'full'].includes(storageVerdict(row).state)

/** Decides what it means that a rule has stopped reporting a problem. */
export function classifyAbsence(
  rule: AnyRule,
  { subject, params }: Pick<FindingRow, 'subject'> & Partial<Pick<FindingRow, 'params'>>,
  inputs: RuleInputs,
): Absence {
  const { guests, storages } = inputs
  const [first = '', second = ''] = subject.id.split('/')
  // A rule about a storage's settings sees them whatever its state.
  if (subject.kind === 'storage' && rule.needs.includes('storages') && !isMissingInput(storages)) {
    const rows = storages.value.filter(
      ({ id, storage, shared }) => id === `${first}/${second}` || (shared && storage === first),
    )
    if (rows.length === 0) return 'obsolete'
    // That one node reaches a shared storage says nothing about the nodes that had lost it.
    const named = String(params?.['nodes'] ?? '').split(', ')
    const affected = rows.filter(({ node }) => named.includes(node))
    if (!(affected.length > 0 ? affected : rows).some(isMeasured)) return 'unchecked'
  }
  const unseen = absenceInOutage(rule, subject, inputs)
  if (unseen) return unseen
  if (subject.kind !== 'guest') return rule.whenAbsent?.({ subject, params, inputs }) ?? 'gone'
  if (isMissingInput(guests)) return 'unchecked'
  const guest = byId(guests).get(first)
  // A guest may also vanish because its node was wiped, which resolves nothing.
  if (!guest) return 'obsolete'
  if (guest.unknown !== null) return 'unchecked'
  return (
    rule.whenAbsent?.({ subject, params, inputs, guest }) ?? (rule.impact === 'outage' ? endOfOutage(guest) : 'gone')
  )
}

/** An outage is over when the guest works, not when it fails in another way or is turned off. */
export function endOfOutage(guest: GuestWithoutMetrics): Absence {
  const { state } = guestVerdict(guest)
  if (state === 'works') return 'gone'
  return state === 'off' || state === 'down' ? 'obsolete' : 'unchecked'
}

/** Nothing is resolved by its node going away, or by the cluster losing quorum. */
function absenceInOutage(rule: AnyRule, subject: FindingRow['subject'], { nodes, quorum }: RuleInputs): Absence | null {
  if (rule.whenAbsent) return null
  if (subject.kind === 'node' && !isMissingInput(nodes)) {
    const node = nodes.value.find(({ name }) => name === subject.id.split('/')[0])
    if (!node) return 'obsolete'
    const { isMember } = nodeVerdict(node)
    if (isMember !== false) return isMember ? null : 'unchecked'
    return isPersistentProblem(rule) && node.state === 'offline' && !node.ghost ? 'unchecked' : 'obsolete'
  }
  if (subject.kind !== 'cluster' || (rule.area !== 'quorum' && rule.area !== 'ha') || isMissingInput(quorum))
    return null
  const { state } = quorum.value
  if (state === 'unknown') return 'unchecked'
  return state === 'lost' || state === 'split' ? 'obsolete' : null
}

/** For a problem about a stopped guest. PVE also reports a container as running for a moment while its start fails. */
export function whenStarted({
  guest,
  inputs: { tasks },
}: {
  guest?: GuestWithoutMetrics
  inputs: RuleInputs
}): Absence {
  const end = guest ? endOfOutage(guest) : 'gone'
  if (!guest || end !== 'gone' || isMissingInput(tasks)) return end
  const [last] = tasks.value
    .filter(({ subject, type }) => subject === guest.id && isStartTask(type))
    .toSorted((a, b) => b.startedAt - a.startedAt)
  return last?.state === 'ok' || last?.state === 'warnings' ? 'repaired' : 'gone'
}

/** For a rule that checks each node that responds, even while the cluster has lost it. */
export function whenNodeResponds({
  subject,
  inputs: { nodes },
}: Pick<FindingRow, 'subject'> & { inputs: RuleInputs }): Absence {
  if (isMissingInput(nodes)) return 'unchecked'
  return onlineNodesOf(nodes).some(({ name }) => name === subject.id.split('/')[0]) ? 'gone' : 'obsolete'
}
