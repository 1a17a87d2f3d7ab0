import type { RunRequest } from '@steward/contracts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { sidOf, vmidOfSid, type HaCluster } from './cluster.ts'
import { constraintsOf, settle } from './placement.ts'
import { readHaForPlan } from './read.ts'

/** The rule or group by which HA would undo a migration. `members` are its guests. */
export type MoveBack = {
  sid: string
  rule: string
  isGroup: boolean
  members: readonly string[]
  nodes: readonly string[]
}

/** HA carries out a migration against a node rule, and then applies the rule again. */
export function findMoveBack(ha: HaCluster, sid: string, target: string): MoveBack | null {
  const {
    together,
    nodeRules: [rule],
  } = constraintsOf(ha, sid)
  if (!rule || ha.isDisarmed) return null
  const guests = Object.fromEntries(
    Object.entries(ha.guests).map(([id, guest]) => [id, together.includes(id) ? { ...guest, node: target } : guest]),
  )
  const move = settle({ ...ha, guests }).moves.find(({ guest }) => guest.sid === sid)
  return move ? { sid, rule: rule.id, isGroup: ha.groups !== null, members: rule.sids, nodes: move.targets } : null
}

/** 'unknown' if the user may not read HA's rules. */
export async function readMoveBack(
  guest: GuestNow,
  target: string,
  pve: PveReader,
): Promise<MoveBack | 'unknown' | null> {
  if (!guest.ha.managed || pve.assumed?.hasLeftHaRule) return null
  const ha = await readHaForPlan(pve).catch(nullIfUnreadable)
  return ha ? findMoveBack(ha, sidOf(guest), target) : 'unknown'
}

/** Takes the guest out of the rule; null if the rule only reaches it through a guest that it is kept with. */
export function leaveRuleRequest({ sid, rule, isGroup, members }: MoveBack): RunRequest | null {
  if (!members.includes(sid)) return null
  if (isGroup) return { runbook: 'ha-edit', input: { sid, usesGroups: true, group: null } }
  const vmids = members.filter((other) => other !== sid).map(vmidOfSid)
  // A rule cannot be empty.
  return { runbook: 'ha-rule-edit', input: vmids.length > 0 ? { rule, vmids } : { rule, enabled: false } }
}
