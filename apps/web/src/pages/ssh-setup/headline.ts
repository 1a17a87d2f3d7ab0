import type { SshSetupPlan, SshSetupResult } from '@steward/contracts'

type Kind = 'install' | 'update' | 'change' | 'remove' | 'failed' | 'removed' | 'works' | 'partly'

/** What the page is about to do or has found, and the nodes that this is true of. */
export function headlineOf(
  { action, nodes, terminal }: SshSetupPlan,
  results: SshSetupResult['nodes'],
): { kind: Kind; nodes: string[] } {
  const about = (kind: Kind, some: readonly { node: string }[]) => ({ kind, nodes: some.map(({ node }) => node) })
  const failed = results.filter(({ outcome }) => outcome !== 'done')
  if (failed.length > 0) return about('failed', failed)
  if (results.length > 0 && action === 'remove') return about('removed', results)
  if (results.length > 0 || terminal === null) {
    const working = nodes.filter(({ state, containerAccess }) => state === 'proven' && containerAccess !== null)
    return about(working.length === nodes.length ? 'works' : 'partly', working)
  }
  const targets = nodes.filter(({ isTarget }) => isTarget)
  if (action === 'remove') return about('remove', targets)
  const needed = targets.filter(({ isNeeded }) => isNeeded)
  if (needed.length === 0) return about('change', targets)
  return about(needed.every(({ state }) => state === 'outdated') ? 'update' : 'install', targets)
}
