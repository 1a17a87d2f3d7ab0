import { groupByCause, rules, runRules, storageId, type RuleInputs } from '@steward/diagnostics'
import { createApi, createTransport, signIn } from '@steward/pve-client'
import { emptyObservations, updateObservations } from '../../apps/bff/src/health/problems/observations.ts'
import { newInputCache, ruleInputsOf } from '../../apps/bff/src/health/problems/rule-inputs.ts'
import type { ReadingsSource } from '../../apps/bff/src/pve/readers/cluster-poller.ts'
import { readClusterOnce } from '../../apps/bff/src/pve/readers/read-once.ts'
import { unixSeconds, systemClock } from '../../apps/bff/src/runtime/clock.ts'
import { timeAlternately, resultWithMaximum, type Benchmark } from '../result.ts'
import { fetchResourcesJson, withSimulator } from '../world.ts'

// Warm-up rounds. A single run is short compared with a garbage collection pause.
const warmUp = 10
const rounds = 75

/** Measures all rules on a fully read cluster of 5,000 guests, and whether they take longer per guest than with 500. */
export const rulesBenchmark: Benchmark = {
  figures: ['diagnose.ratio-5000', 'diagnose.growth'],
  run: () =>
    withSimulator('large', async (simulator) => {
      const text = await fetchResourcesJson(simulator)
      const transport = createTransport({ endpoints: simulator.nodes })
      // The reading token cannot list backups, which two rules need.
      const root = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
      if (root.kind !== 'ticket') throw new Error(`root@pam could not sign in: ${root.kind}`)
      const api = createApi(transport, root.auth)
      const whole = await readClusterOnce({ api, transport, clock: systemClock, guests: Number.POSITIVE_INFINITY })
      await transport.close()
      const large = judging(whole)
      const small = judging(tenthOf(whole))
      timeAlternately(large.run, small.run, warmUp)
      const against = timeAlternately(large.run, () => JSON.parse(text), rounds)
      const growth = timeAlternately(large.run, small.run, rounds)
      return [
        resultWithMaximum('diagnose.ratio-5000', against.one / against.two, 5),
        resultWithMaximum('diagnose.growth', growth.one / large.guests / (growth.two / small.guests), 1.2),
      ]
    }),
}

function judging(source: ReadingsSource) {
  const now = unixSeconds(systemClock)
  const parts: RuleInputs = ruleInputsOf(
    source,
    updateObservations(emptyObservations, source.clusterState(), now),
    newInputCache(),
  )
  const none = new Map<string, never>()
  const settings = { profile: 'home', now, switches: none, thresholds: none, ignores: () => false } as const
  const run = () => {
    const outcomes = runRules(rules, withNewLists(parts), settings)
    return groupByCause(outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : [])))
  }
  const silent = runRules(rules, parts, settings).filter(({ state }) => state === 'crashed' || state === 'not-checked')
  // A rule that did not run would make the result look too good.
  if (silent.length > 0) throw new Error(`rules that did not run: ${JSON.stringify(silent)}`)
  return { run, guests: source.clusterState().guests.size }
}

/**
 * Copies the lists as a new poll would, so that no rule can reuse its cached results. Per-guest readings are kept, as
 * in a running Steward between two sweeps.
 */
const withNewLists = (parts: RuleInputs): RuleInputs => ({
  ...parts,
  guests: copied(parts.guests),
  nodes: copied(parts.nodes),
  storages: copied(parts.storages),
  tasks: copied(parts.tasks),
})

const copied = <T>(part: T): T => {
  if (typeof part !== 'object' || part === null || !('value' in part) || !Array.isArray(part.value)) return part
  return { ...part, value: part.value.map((row: object) => ({ ...row })) }
}

/** Reduces a world to a tenth of its nodes and what belongs to them, which is about 500 guests. */
function tenthOf(source: ReadingsSource): ReadingsSource {
  const clusterState = source.clusterState()
  const names = new Set([...clusterState.nodes.keys()].toSorted().slice(0, Math.round(clusterState.nodes.size / 10)))
  const guests = pick(clusterState.guests, (_, guest) => names.has(guest.node))
  const small = {
    ...clusterState,
    guests,
    nodes: pick(clusterState.nodes, (name) => names.has(name)),
    storages: pick(clusterState.storages, (_, storage) => names.has(storage.node)),
    tasks: pick(clusterState.tasks, (_, task) => names.has(task.node)),
  }
  const gathered = source.gathered()
  const kept = new Set(['*', ...names, ...guests.keys(), ...[...small.storages.values()].map(storageId)])
  const facts = structuredClone(gathered.inputs)
  for (const { read, missing } of Object.values(facts))
    for (const part of [read, missing]) for (const key of part.keys()) if (!kept.has(key)) part.delete(key)
  return { ...source, clusterState: () => small, gathered: () => ({ ...gathered, inputs: facts }) }
}

const pick = <T>(map: ReadonlyMap<string, T>, wanted: (key: string, value: T) => boolean): ReadonlyMap<string, T> =>
  new Map([...map].filter(([key, value]) => wanted(key, value)))
