import type { StopsNode } from '../effect.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import { readShutdownPolicy } from '../shared/node/shutdown-policy.ts'
import { overridableBlock, type SafetyCheck } from './result.ts'

const rules = ['ha-disarmed']

/**
 * A node with HA guests does not go down cleanly while HA is disarmed (docs/dev/pve-behaviour.md §14.7). It does not
 * help that a run stops or moves them first: frozen HA does not carry that out, and ignoring HA does not notice it.
 */
export async function checkDisarmedHa(effect: StopsNode, pve: PveReader): Promise<SafetyCheck[]> {
  const { node } = effect
  const { disarmed, serving = [] } = (await pve.safety.ha()) ?? {}
  if (disarmed === 'ignore' && serving.includes(node) && (await waitsForManager(effect, pve)))
    return [overridableBlock('ha-disarmed', node, say('safety.ha-hangs', { node }), rules)]
  if (disarmed !== 'freeze') return []
  const frozen = (await pve.node.guests(node)).filter(({ status, ha }) => status === 'running' && ha.managed)
  const says = say('safety.ha-kills', { names: joinGuestNames(frozen) })
  return frozen.length > 0 ? [overridableBlock('ha-disarmed', node, says, rules)] : []
}

/** Whether the node's agent waits for its guests to be frozen or moved. Without quorum it gets no lock, and exits. */
async function waitsForManager({ node, staysOff }: StopsNode, pve: PveReader): Promise<boolean> {
  const [policy, quorate] = await Promise.all([readShutdownPolicy(pve), pve.cluster.quorate(node)])
  return quorate !== false && policy !== 'failover' && !(policy === 'conditional' && staysOff)
}

/** Marks the blocks that disarming HA would only replace with those above, so that they offer another way out. */
export async function withHaGuests(
  checks: readonly SafetyCheck[],
  node: string,
  pve: PveReader,
): Promise<readonly SafetyCheck[]> {
  const reset = checks.find(({ id }) => id === 'ha-reset')
  if (!reset || !(await pve.safety.ha())?.serving?.includes(node)) return checks
  const first = (await pve.node.guests(node)).find(({ status, ha }) => status === 'running' && ha.managed)
  const says = {
    ...reset.says,
    params: { ...reset.says.params, haGuestsOn: node, ...(first && { haGuest: first.vmid }) },
  }
  return checks.map((check) => (check === reset ? { ...check, says } : check))
}
