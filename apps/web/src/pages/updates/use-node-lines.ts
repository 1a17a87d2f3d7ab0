import type { NodeRow, RunPlan } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { useQueries } from '@tanstack/react-query'
import { apiQuery, retriesIfPaused } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { type UpdateEstimate, estimateUpdate } from './estimate.ts'
import type { NodeSelection } from './use-node-selection.ts'
import type { Updates } from './use-updates.ts'

export type NodeLine = {
  node: NodeRow
  /** The pve-manager version after the update; null if unknown. */
  after: string | null
  count: number | null
  /** The packages with security fixes. */
  secure: readonly string[]
  /** Until all of its changelogs are read, an empty `secure` says nothing. */
  isReadingFixes: boolean
  isUnread: boolean
  /** The node's last refresh did not reach every repository. */
  isOld: boolean
  /** PVE knows of no refresh. */
  isUnrefreshed: boolean
  hasRepositoryProblem: boolean
  hasWork: boolean
  /** null while its plan is being made, or if it cannot be made. */
  estimate: UpdateEstimate | null
  hasNoPlan: boolean
}

function targetsOf({ input }: RunPlan): object {
  const targets = typeof input === 'object' && input !== null && 'targets' in input ? input.targets : null
  return typeof targets === 'object' && targets !== null ? targets : {}
}

/** The nodes in the order of the update, each with what its own plan would do to its guests. */
export function useNodeLines(nodes: readonly NodeRow[], found: Updates, selection: NodeSelection): NodeLine[] {
  const cluster = useClusterId()
  const guests = useGuests().rows
  const { choice, updatesOf, reboots, hasWork } = selection
  // As in the run, the node of Steward's own guest is last.
  const own = guests.find(({ runsSteward }) => runsSteward)?.node
  const ordered = nodes.toSorted(
    (a, b) => Number(a.name === own) - Number(b.name === own) || (a.name < b.name ? -1 : 1),
  )
  const working = ordered.filter(hasWork)
  const options = working.map(({ name: node }) => ({
    ...apiQuery('planRun', {
      params: { cluster },
      body: { runbook: 'node-update', input: { node, runningGuests: choice } },
    }),
    staleTime: 60_000,
    retry: retriesIfPaused,
  }))
  // One after another: each plan asks about every guest of its node.
  const plans = useQueries({ queries: options.map((option) => ({ ...option, enabled: false })) })
  useQueries({ queries: options.slice(0, plans.filter(({ isPending }) => !isPending).length + 1) })
  const hasOthers = nodes.filter((row) => reachOf(row).isMember).length > 1
  const estimateOf = (node: NodeRow): UpdateEstimate | null => {
    const plan = plans[working.indexOf(node)]?.data
    if (!plan) return null
    const targets = targetsOf(plan)
    // HA moves its guests itself, except those that the plan starts again.
    const stays = (vmid: string) => plan.steps.some(({ id }) => id === `on-${vmid}`)
    return estimateUpdate({
      running: guests.filter((guest) => guest.node === node.name && guest.state === 'running'),
      moves: ({ id, ha }) => id in targets || (ha !== null && hasOthers && choice === 'migrate' && !stays(id)),
      packages: updatesOf(node).length,
      reboots: reboots(node),
    })
  }
  const estimates = ordered.map(estimateOf)
  return ordered.map((node, index) => {
    const updates = found.reportedBy.get(node.name)
    return {
      node,
      after: updates ? (updates.find(({ Package }) => Package === 'pve-manager')?.Version ?? node.version) : null,
      // Whether an empty list is up to date is only known with the log of the refresh.
      count: found.isLoading && updates?.length === 0 ? null : (updates?.length ?? null),
      secure: [
        ...new Set(
          updatesOf(node).flatMap(({ name, kernel }) =>
            found.news.found.get(name)?.fixes.length ? [kernel ? 'kernel' : name] : [],
          ),
        ),
      ],
      isReadingFixes: found.news.isReading && updatesOf(node).some(({ name }) => !found.news.found.has(name)),
      isUnread: found.failed.includes(node.name),
      isOld: found.missed.some((row) => row.node === node.name),
      hasRepositoryProblem: found.repositoryProblems.some(({ subject }) => subject.id === node.name),
      isUnrefreshed: found.unrefreshed.includes(node.name),
      hasWork: working.includes(node),
      estimate: estimates[index] ?? null,
      hasNoPlan: plans[working.indexOf(node)]?.isError === true,
    }
  })
}
