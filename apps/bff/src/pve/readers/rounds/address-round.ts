import type { GuestRow } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import { installsAgentAtBoot, reachableAgentAddresses, type GuestInterface } from '@steward/pve-format'
import type { RoundResults } from '../round-results.ts'
import { forbiddenRetryMs } from '../scheduler/backoff.ts'
import type { PollingRound, RoundContext, PollTarget } from '../scheduler/round.ts'
import { isNodeReadable } from '../sources/node-views.ts'

const hour = 3600
/** A guest is asked at these times after its start, because its agent and its DHCP lease take a while. */
const afterStartSec = [5, 20, 60, 300]
/** Cloud-init upgrades all packages before it installs the agent. */
const afterFirstStartSec = [5, 20, 60, 120, 300, 600, 900]
const stagesOf = (id: string, { gathered }: RoundContext): readonly number[] =>
  installsAgentAtBoot(gathered.inputs.guestConfigs.read.get(id)?.value.values ?? {})
    ? afterFirstStartSec
    : afterStartSec
/**
 * The pause after a failed or refused query. A dead agent blocks a worker of its node for three seconds, and
 * permissions rarely change.
 */
const pauseSec = 6 * hour

/** Asks running containers and guest agents for their IP addresses, which rarely change while a guest runs. */
export const addressRound: PollingRound = {
  id: 'addresses',
  section: null,
  everySec: { watched: 6 * hour, idle: 24 * hour },
  everySecOfFew: { watched: 900, idle: 2 * hour },
  slow: true,
  last: true,
  early: true,
  refusedRetryMs: forbiddenRetryMs * 15,
  targets: addressTargets,
  async read({ id }, context) {
    const guest = context.clusterState.guests.get(id)
    if (!guest) return
    const devices = await (guest.kind === 'lxc' ? askContainer(guest, context) : askAgent(guest, context))
    recordGuestAddresses(context.gathered, id, { devices, at: context.nowSec() })
  },
}

/** Without an address in the response, the last known ones stay. */
export function recordGuestAddresses(
  { reportedAddresses, inputs: store }: RoundResults,
  id: string,
  { devices, at }: { devices: readonly GuestInterface[]; at: number },
): void {
  const found = reachableAgentAddresses(devices, store.guestConfigs.read.get(id)?.value.values)
  if (found.length > 0)
    reportedAddresses.set(
      id,
      found.map((text) => ({ text, toldAt: at })),
    )
}

/** Guests without a known address come first: with thousands of guests, a whole round takes more than an hour. */
function addressTargets(context: RoundContext): PollTarget[] {
  const { clusterState } = context
  const now = context.nowSec()
  const [first, later]: [PollTarget[], PollTarget[]] = [[], []]
  for (const guest of clusterState.guests.values()) {
    const { id, state, startedAt, lock } = guest
    if (
      state !== 'running' ||
      startedAt === null ||
      lock !== null ||
      !isNodeReadable(clusterState.nodes.get(guest.node))
    )
      continue
    const stage = stagesOf(id, context).findLastIndex((sec) => now - startedAt >= sec)
    if (stage < 0 || (guest.kind === 'qemu' && !mayAskAgent(guest, context))) continue
    const list = guest.address === null ? first : later
    list.push({ id, due: `${startedAt} ${stage}${isRefused(id, context) ? ' with a ticket' : ''}` })
  }
  return [...first, ...later]
}

function mayAskAgent({ id, startedAt }: GuestRow, context: RoundContext): boolean {
  const { agentEnabled, agentFailedAt, inputs: store } = context.gathered
  if (!agentEnabled.has(id)) return false
  const pinged = store.agents.read.get(id)
  const failedAt = Math.max(agentFailedAt.get(id) ?? 0, pinged && !pinged.value.answers ? pinged.readAt : 0)
  const bootedSec = Math.max(...stagesOf(id, context))
  const isDead = failedAt >= (startedAt ?? 0) + bootedSec && context.nowSec() - failedAt < pauseSec
  return !isDead && (!isRefused(id, context) || Boolean(context.agentViewerOf?.(id)))
}

const isRefused = (id: string, { gathered, nowSec }: RoundContext): boolean =>
  nowSec() - (gathered.agentRefusedAt.get(id) ?? -Infinity) < pauseSec

const askContainer = async ({ node, vmid }: GuestRow, { api, signal }: RoundContext) =>
  (await api.call('lxcInterfaces', { node, vmid }, { signal })).data ?? []

/**
 * Queries a VM's agent for its addresses. Before PVE 9 this needs VM.Monitor, which also allows running commands in the
 * guest. The reading token never has it, so the query waits for a signed-in user who does.
 */
async function askAgent(guest: GuestRow, context: RoundContext): Promise<readonly GuestInterface[]> {
  const { id, node, vmid } = guest
  const { gathered, signal, nowSec } = context
  const viewer: PveApi | null = isRefused(id, context) ? (context.agentViewerOf?.(id) ?? null) : null
  try {
    const { result } = (await (viewer ?? context.api).call('agentNetworkInterfaces', { node, vmid }, { signal })).data
    gathered.agentFailedAt.delete(id)
    if (!viewer) gathered.agentRefusedAt.delete(id)
    // An agent that does not allow the call answers with an error instead of a list.
    return Array.isArray(result) ? result : []
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    // The refusal makes the guest due again, for the ticket.
    if (error.kind === 'forbidden' && !viewer) gathered.agentRefusedAt.set(id, nowSec())
    else if (error.kind === 'failed') gathered.agentFailedAt.set(id, nowSec())
    else throw error
    return []
  }
}
