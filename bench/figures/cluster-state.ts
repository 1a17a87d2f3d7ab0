import { pveCalls } from '@steward/pve-client'
import type { PveResource } from '@steward/pve-format'
import { buildClusterState, diffRows, emptyClusterState, type ClusterState } from '@steward/cluster-state'
import { createFilteredCollections } from '../../apps/bff/src/clusters/live/views.ts'
import { fullAccess } from '../../apps/bff/src/pve/permissions/visibility.ts'
import { timeAlternately, resultWithMaximum, type Benchmark } from '../result.ts'
import { fetchResourcesJson, withSimulator } from '../world.ts'

const reply = pveCalls.clusterResources.reply

/** Compares parsing, validating, normalizing and diffing a list of 5,000 guests with only parsing its JSON. */
/** Findings are left empty, because this benchmark is about the guests. */
const shown = (clusterState: ClusterState) => ({ ...clusterState, findings: new Map<string, never>() })

export const clusterStateBuildBenchmark: Benchmark = {
  figures: ['snapshot.build-ratio'],
  run: () =>
    withSimulator('large', async (simulator) => {
      const text = await fetchResourcesJson(simulator)
      const changed = changeSome(text, 0.01)
      const first = build(text, 1000, emptyClusterState)
      const { one, two } = timeAlternately(
        () => diffRows(first.guests, build(changed, 1010, first).guests),
        () => JSON.parse(changed),
        25,
      )
      return [resultWithMaximum('snapshot.build-ratio', one / two, 4)]
    }),
}

/**
 * Compares the size of a patch with that of the whole list: for 50 changed guests, and for all running guests after ten
 * real seconds.
 */
export const patchSizeBenchmark: Benchmark = {
  figures: ['live.tick-bytes-ratio', 'live.busy-tick-bytes-ratio'],
  run: () =>
    withSimulator('large', async (simulator) => {
      let now = 1000
      let clusterState = emptyClusterState
      const read = async () => {
        now += 10
        clusterState = build(await fetchResourcesJson(simulator), now, clusterState)
        return clusterState
      }
      await read()
      await simulator.advance(10)
      // Rates only exist from the second reading on, so read once more before counting.
      await read()
      await simulator.advance(10)
      await read()
      const view = createFilteredCollections(fullAccess, shown(clusterState), now, 1)
      const whole = view.bytes('guests').length
      const bytesOf = (next: ClusterState) =>
        view
          .update(shown(next), now)
          .filter((patch) => patch.collection === 'guests')
          .map((patch) => `data: ${JSON.stringify({ type: 'patch', ...patch })}\n\n`.length)
          .reduce((sum, length) => sum + length, 0)
      await simulator.advance(10)
      const busy = bytesOf(await read())
      const fifty = new Map(clusterState.guests)
      for (const [id, row] of [...fifty].slice(0, 50))
        fifty.set(id, { ...row, cpu: (row.cpu ?? 0) + 0.05, state: row.state === 'stopped' ? 'running' : 'stopped' })
      const tick = bytesOf({ ...clusterState, guests: fifty })
      return [
        resultWithMaximum('live.tick-bytes-ratio', tick / whole, 0.03),
        resultWithMaximum('live.busy-tick-bytes-ratio', busy / whole, 0.15),
      ]
    }),
}

function build(text: string, now: number, before: ClusterState): ClusterState {
  const parsed: { data: unknown } = JSON.parse(text)
  const resources: readonly PveResource[] = reply.parse(parsed.data)
  return buildClusterState(
    {
      now,
      resources,
      status: null,
      tasks: null,
      ha: null,
      configNodes: null,
      qdevice: null,
      answers: [],
      nodeDetails: new Map(),
      guestConfigs: new Map(),
      reportedAddresses: new Map(),
    },
    before,
  )
}

function changeSome(text: string, share: number): string {
  const parsed: { data: { type: string; cpu?: number; uptime?: number }[] } = JSON.parse(text)
  const every = Math.round(1 / share)
  parsed.data.forEach((row, index) => {
    if (index % every === 0 && row.cpu !== undefined)
      Object.assign(row, { cpu: row.cpu + 0.1, uptime: (row.uptime ?? 0) + 10 })
  })
  return JSON.stringify(parsed)
}
