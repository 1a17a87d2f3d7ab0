import type { BuiltPlan } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { diagnoseOnce } from '../../../../health/problems/diagnose-once.ts'
import { forwardReadToPve } from '../../../../pve/pass-through/pass-through.ts'
import { readClusterOnce } from '../../../../pve/readers/read-once.ts'
import { unixSeconds } from '../../../../runtime/clock.ts'
import type { SimulatorState } from './broken-promises.ts'
import { openRandomWorld, type TestContext } from './context.ts'
import type { SeededRandom } from './draw.ts'
import { oddNames, renamed, type Names } from './names.ts'
import { nodeRequests, offeredRunbookIds, randomRequestFor, worldOf, type RandomRequest } from './offers.ts'
import { planOnly } from './planning.ts'
import { plainWorld } from './worlds.ts'

type Questions = { requests: RandomRequest[]; paths: string[] }

/** Shows a world with plain names and then with odd ones. Returns what differs in problems, details and plans. */
export async function tryRenaming(simulator: Simulator, draw: SeededRandom): Promise<string[]> {
  const world = plainWorld(draw)
  const names = oddNames(draw)
  const first = await openRandomWorld(simulator, world)
  const place = await first.look(readClusterOnce)
  const questions = questionsFor(place, await simulator.ask<SimulatorState>('/world'), draw)
  const plain = await answersTo(questions, place)
  await first.leave()
  const second = await openRandomWorld(simulator, renamed(world, names))
  const odd = await answersTo(renamed(questions, names), await second.look(readClusterOnce))
  await second.leave()
  // A plan that fails under both names would otherwise count as the same.
  return [...plain.filter((line) => /^plan .*: fails: /.test(line)), ...differences(plain, odd, names)]
}

function differences(plain: readonly string[], odd: readonly string[], names: Names): string[] {
  const [expected, found] = [new Set(renamed(plain, names)), new Set(odd)]
  return [
    ...[...expected].filter((line) => !found.has(line)).map((line) => `only with plain names: ${line}`),
    ...[...found].filter((line) => !expected.has(line)).map((line) => `only with odd names: ${line}`),
  ]
}

function questionsFor(place: TestContext, truth: SimulatorState, draw: SeededRandom): Questions {
  const world = worldOf(place.rows, truth)
  const { guests, nodes, storages } = place.rows
  const ofGuests = Array.from(
    { length: 8 },
    () => randomRequestFor(draw.one(offeredRunbookIds), draw, world) ?? [],
  ).flat()
  return {
    requests: [...ofGuests, ...nodeRequests(draw.one(nodes).name, draw, world)],
    paths: [
      ...nodes.map(({ name }) => `nodes/${name}/network`),
      ...storages.map(({ node, storage }) => `nodes/${node}/storage/${storage}/status`),
      ...guests.map(({ node, kind, vmid }) => `nodes/${node}/${kind}/${vmid}/snapshot`),
    ],
  }
}

/** The simulated load of a node depends on its name. */
const byLoad = new Set(['node-cpu-high', 'node-iowait-high'])

async function answersTo({ requests, paths }: Questions, place: TestContext): Promise<string[]> {
  const { rig, rows, source } = place
  const problems = diagnoseOnce(source, 'production', unixSeconds(rig.clock)).outcomes.flatMap((outcome) => {
    if (byLoad.has(outcome.rule)) return []
    if (outcome.state !== 'found') return [`${outcome.rule} is ${outcome.state}`]
    return outcome.findings.map(({ id, severity }) => `problem ${id} ${severity}`)
  })
  const details = paths.map(async (path) => {
    const request = { path, query: {}, clock: rig.clock, onAddress: () => {} }
    return `${path}: ${await forwardReadToPve(rig.api, request).then(() => 'read', failure)}`
  })
  const lines = [
    ...rows.guests.map(({ id, name, node, pool, tags }) => `guest ${id} ${name} ${node} ${pool} ${tags.join(' ')}`),
    ...rows.storages.map(({ id, state }) => `storage ${id} ${state}`),
    ...problems,
    ...(await Promise.all(details)),
  ]
  for (const [at, request] of requests.entries()) {
    const parts = await planOnly(place, request).then(partsOf, (error: unknown) => [failure(error)])
    lines.push(...parts.map((part) => `plan ${at} ${request.runbook}: ${part}`))
  }
  return lines
}

const failure = (error: unknown): string => `fails: ${error instanceof Error ? error.message : String(error)}`

const partsOf = (plan: BuiltPlan | null): string[] =>
  plan
    ? [
        `downtime ${plan.impact.downtime}, data ${plan.impact.data}`,
        ...plan.checks.map(({ level, says }) => `${level} ${says.key}`),
        ...plan.needs.map(({ path, privilege }) => `needs ${privilege} on ${path}`),
        ...plan.steps.map(({ id }, at) => `step ${at} ${id}`),
      ]
    : ['not allowed']
