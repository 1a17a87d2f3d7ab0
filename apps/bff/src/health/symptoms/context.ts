import { topologyOf, type InspectionObstacle, type RuleInputs, type SymptomFacts } from '@steward/diagnostics'
import { PveError, type CallArgs, type CallName, type CallReply, type PveApi } from '@steward/pve-client'
import type { GuestRow, SettingsVersion } from '@steward/contracts'
import type { GuestInspection, GuestInterface, NodeAttachments } from '@steward/pve-format'
import type { Topology } from '@steward/verdicts/dependencies'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { StuckRequest, StuckView } from '../problems/stuck.ts'
import type { NetworkReports } from './network-reports.ts'

/** Asks a node over SSH about these paths; null if the user may not, or it does not answer. */
export type NodeQuery = (node: string, queries: readonly string[]) => Promise<NodeAttachments | null>

/** `api` and `permissions` are the user's own, so that PVE decides what they may read. */
export type DiagnosisRequest = Omit<StuckRequest, 'api' | 'clock'> & {
  api: PveApi
  clock: Clock
  /** The newest readings, unfiltered. */
  inputs: RuleInputs
  at?: number | undefined
  /** When a VMID passed to its present guest. PVE's charts go further back. */
  guestSince?: (vmid: string) => number
  problems?: SymptomFacts['problems']
  /** The changes of the guest's settings, newest first. */
  versions?: () => Promise<readonly SettingsVersion[]>
  onAgentAnswer?: () => void
  reports?: NetworkReports
  queryNode?: NodeQuery
  requestPage?: () => Promise<SymptomFacts['page']>
  /** Only set if the user has asked for it. The node is then also asked for a new report. */
  inspect?: (guest: GuestRow) => Promise<GuestInspection | { skipped: InspectionObstacle }>
}

export const callOptions = { answerMs: 9000 }

/** What cannot be read stays unchecked. Only an ended sign-in concerns the whole diagnosis. */
export function ignoreFailure(error: unknown): undefined {
  if (error instanceof PveError ? error.kind === 'unauthorized' : !(error instanceof AppError)) throw error
  return undefined
}

export const tryCall = <Name extends CallName>(
  api: PveApi,
  name: Name,
  args: CallArgs<Name>,
): Promise<CallReply<Name> | undefined> => api.call(name, args, callOptions).then(({ data }) => data, ignoreFailure)

export async function readGuestInterfaces(
  api: PveApi,
  { kind, node, vmid }: Pick<GuestRow, 'kind' | 'node' | 'vmid'>,
): Promise<GuestInterface[] | undefined> {
  const listed =
    kind === 'lxc'
      ? await tryCall(api, 'lxcInterfaces', { node, vmid })
      : (await tryCall(api, 'agentNetworkInterfaces', { node, vmid }))?.result
  return Array.isArray(listed) ? listed : undefined
}

/** The cluster's dependencies, with what the user may not see left out or marked. */
export function visibleTopology(
  inputs: RuleInputs,
  { poller, view: { access } }: Pick<StuckView, 'poller' | 'view'>,
): Topology {
  const { guests, nodes } = poller.clusterState()
  return topologyOf(inputs, {
    guest(id) {
      const row = guests.get(id)
      return row ? access.row.guests(row) : null
    },
    // Without Sys.Audit on a node, the filter returns a shortened copy of its row.
    node(name) {
      const row = nodes.get(name)
      return row !== undefined && access.row.nodes(row) === row
    },
  })
}
