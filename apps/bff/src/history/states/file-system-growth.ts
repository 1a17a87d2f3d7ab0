import type { HistorySeries } from '@steward/contracts'
import { readHistory, type HistoryDeps } from './read-history.ts'

type Growth = { mount: string; bytes: number }

/** What each file system of a guest has gained in the last day, or since its history began. */
export async function readFileSystemGrowth(deps: HistoryDeps, vmid: number): Promise<Growth[]> {
  const guest = deps.clusterView.poller.clusterState().guests.get(String(vmid))
  if (!guest) return []
  const history = await readHistory(deps, { kind: 'guest', id: guest.id, days: 1 })
  // The history has one value in six hours, but a container's usage comes with every poll.
  return growthIn(history?.series ?? [], guest.kind === 'lxc' && guest.state === 'running' ? guest.diskUsed : null)
}

export const growthIn = (series: readonly Pick<HistorySeries, 'name' | 'values'>[], usedNow: number | null): Growth[] =>
  series.map(({ name, values }) => {
    const known = [...values, usedNow].filter((value) => value !== null)
    return { mount: name, bytes: Math.round((known.at(-1) ?? 0) - (known[0] ?? 0)) }
  })
