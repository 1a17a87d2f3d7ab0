import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { repairsOf, rules, subjectKey, type DetectedProblem, type ProblemSubject } from '@steward/diagnostics'
import { findRunbook } from '@steward/runbooks'
import { describe, expect, test } from 'vitest'
import { watchScenario, type ProfileDiagnoser, type ScenarioWatcher, type WatchOptions } from '../../testing/watcher.ts'
import type { OneOffDiagnosis } from './diagnose-once.ts'

/**
 * Compares the findings in each simulated world with golden/<name>.json. This shows a new rule that reports a problem
 * where there is none, and an old one that has stopped reporting. After an intended change write the files again with
 *
 *   STEWARD_GOLDEN=write vitest run apps/bff/src/health/problems/golden.slow.test.ts
 *
 * and read the difference before you commit it.
 */
const directory = join(import.meta.dirname, 'golden')
const writing = process.env['STEWARD_GOLDEN'] === 'write'
const hour = 3600
const day = 86_400

type Visit = WatchOptions & { readings: readonly Reading[] }
/** One reading of a scenario. Readings without a name are not compared. */
type Reading = { name?: string; after?: number; first?: (watcher: ScenarioWatcher) => Promise<unknown> }

/**
 * Every world is read at its start. Some are also read later, because PVE does not report since when a state has
 * lasted.
 */
const later: Readonly<Record<string, readonly Reading[]>> = {
  'stale-locks': [
    { name: 'stale-locks, 8 hours later', after: 8 * hour },
    { name: 'stale-locks, 15 days later', after: 15 * day },
  ],
  // One more round of metrics arrives, then none.
  'dead-storage': [{ after: 20 }, { name: 'dead-storage, two minutes later', after: 100 }],
  'half-repaired': [{ name: 'half-repaired, an hour later', after: hour }],
  neglected: [
    ...Array.from({ length: 6 }, () => ({ after: 12 * hour })),
    {
      first: ({ simulator }) => simulator.event('qemu-update', { node: 'dusty', version: '10.1.2-1' }),
      after: 12 * hour,
    },
    { name: 'neglected, 4 days later', after: 12 * hour },
  ],
}

/** Findings that depend on Steward's connection or PVE's version, or that pass within seconds. */
const special: readonly Visit[] = [
  {
    scenario: 'zfs-at-home',
    readings: [
      {},
      {
        name: 'zfs-at-home, with neglected disks',
        after: 60,
        async first({ simulator }) {
          await simulator.event('disk-set', { node: 'proxmox', serial: 'WD-WX12D3456789', set: { badSectors: 8 } })
          await simulator.event('boot-loader-remove', { node: 'proxmox', serial: 'S649NX0T731051', wholeDisk: true })
        },
      },
      { first: ({ simulator }) => simulator.event('zfs-pool-lose', { node: 'proxmox', pool: 'tank' }), after: 100 },
      { name: 'zfs-at-home, with a missing pool', after: 30 },
    ],
  },
  { scenario: 'healthy', addresses: 1, readings: [{ name: 'healthy, by one address' }] },
  {
    scenario: 'healthy',
    readings: [
      { first: ({ simulator }) => simulator.event('guest-set', { vmid: 105, config: { onboot: null } }) },
      { first: ({ simulator }) => simulator.event('node-power-off', { node: 'chestnut' }), after: 20 },
      { first: ({ simulator }) => simulator.event('node-power-on', { node: 'chestnut' }), after: 200 },
      // Its first metrics have arrived.
      { name: 'healthy, after a node has failed and come back', after: 30 },
    ],
  },
  {
    scenario: 'healthy',
    readings: [
      {},
      {
        name: 'healthy, with a dead pvedaemon',
        first: ({ simulator }) => simulator.event('pvedaemon-stop', { node: 'beech' }),
      },
    ],
  },
  {
    scenario: 'healthy',
    readings: [
      {},
      {
        name: 'healthy, with a dead pveproxy',
        first: ({ simulator }) => simulator.event('pveproxy-stop', { node: 'beech' }),
      },
    ],
  },
  {
    scenario: 'healthy',
    readings: [
      {
        name: 'healthy, with a Ceph that lacks an OSD',
        first: ({ simulator }) =>
          simulator.event('ceph-set', { status: 'HEALTH_WARN', check: 'OSD_DOWN', message: '1 osds down', up: 5 }),
      },
      {
        name: 'healthy, with a Ceph that lacks most monitors',
        async first({ simulator }) {
          for (const daemon of ['mon.ash', 'mon.beech']) await simulator.event('ceph-daemon-stop', { daemon })
        },
      },
    ],
  },
  {
    scenario: 'healthy',
    readings: [
      {
        first: async (watcher) => {
          const root = await watcher.root()
          await watcher.simulator.event('node-power-off', { node: 'chestnut' })
          await watcher.simulator.advance(20)
          await root.callRaw({ method: 'DELETE', path: '/cluster/config/nodes/chestnut' })
          await watcher.simulator.event('node-power-on', { node: 'chestnut' })
          watcher.setAside('chestnut')
        },
        after: 200,
      },
      { name: 'healthy, with a removed node that runs again' },
    ],
  },
  {
    scenario: 'home-lab',
    readings: [
      { first: ({ simulator }) => simulator.event('node-power-off', { node: 'cedar' }), after: 20 },
      { first: ({ simulator }) => simulator.event('node-power-on', { node: 'cedar' }), after: 200 },
      // Links that go down around a node's reboot do not count as flapping.
      { after: 300 },
      {
        name: 'home-lab, with faults in its journals',
        after: 400,
        async first({ simulator }) {
          const lines = [
            'kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:',
            'kernel: r8169 0000:02:00.0 enp2s0: Link is Down',
            'kernel: I/O error, dev sda, sector 8 op 0x0:(READ)',
            'kernel: mce: [Hardware Error]: Machine check events logged',
            'kernel: nfs: server nas not responding, still trying',
            'corosync[812]:   [KNET  ] link: host: 1 link: 0 is down',
            "systemd[1]: 110.scope: Failed with result 'oom-kill'.",
          ]
          for (const age of [181, 121, 61, 1]) await simulator.event('journal-write', { node: 'birch', lines, age })
        },
      },
    ],
  },
  { scenario: 'single-node', args: ['--pve', '8.4'], readings: [{ name: 'single-node, on 8.4' }] },
  {
    scenario: 'joinable',
    // Creating a cluster takes three seconds; here it takes a minute.
    args: ['--speed', '0.05'],
    readings: [
      {
        name: 'joinable, while the cluster is made',
        first: async (watcher) =>
          (await watcher.root()).callRaw({ method: 'POST', path: '/cluster/config', args: { clustername: 'home' } }),
      },
    ],
  },
]

/** The simulated load depends on the hour of the day, so these findings differ between runs. */
const volatile = new Set(['node-cpu-high', 'node-iowait-high'])

/** Its guests repeat after twenty, and its nodes after 32. */
const argsOf: Readonly<Record<string, readonly string[]>> = { large: ['--guests', '64'] }

const scenarios = scenarioNames()
const visits: readonly Visit[] = [
  ...scenarios.map((scenario) => ({
    scenario,
    args: argsOf[scenario] ?? [],
    readings: [{ name: scenario }, ...(later[scenario] ?? [])],
  })),
  ...special,
]
const names = visits.flatMap(({ readings }) => readings.flatMap(({ name }) => name ?? []))
const fileOf = (name: string) => join(directory, `${name.replaceAll(/[^\w.]+/g, '-')}.json`)

/** The simulator runs as a process and lists its worlds itself. */
function scenarioNames(): string[] {
  const script = join(import.meta.dirname, '../../../../../packages/pve-simulator/src/main.ts')
  const text = execFileSync(process.execPath, [script, '--help'], { encoding: 'utf8' })
  return (
    /Scenarios: (.*)/
      .exec(text)?.[1]
      ?.split(',')
      .map((name) => name.trim()) ?? []
  )
}

/** A UPID contains a process id and a time, which differ in each run. */
const nameOf = (subject: ProblemSubject) =>
  subjectKey(subject).replace(/UPID:([^:]*):[^:]*:[^:]*:[^:]*:([^:]*):([^:]*):.*/, 'UPID:$1:$2:$3')
const line = ({ rule, subject, severity }: DetectedProblem) => `${rule} ${nameOf(subject)} ${severity}`
const linesOf = ({ roots }: OneOffDiagnosis) =>
  roots
    .flatMap(({ cause, folded }) => [
      line(cause),
      ...folded.map((finding) => `${line(finding)}, follows from ${cause.rule} ${nameOf(cause.subject)}`),
    ])
    .filter((text) => !volatile.has(text.split(' ')[0] ?? ''))

/** The findings under the home profile, and those that the production profile adds or rates more severe. */
function findingLines(judge: ProfileDiagnoser): string[] {
  const home = judge('home')
  const production = judge('production')
  expect([...home.outcomes, ...production.outcomes].filter(({ state }) => state === 'crashed')).toEqual([])
  production.roots.flatMap(({ cause, folded }) => [cause, ...folded]).forEach(expectWorkingRepairs)
  const atHome = new Set(linesOf(home))
  const more = linesOf(production).filter((text) => !atHome.has(text))
  return [...atHome, ...more.map((text) => `${text}, in production`)].toSorted()
}

/** A repair silently disappears if the problem lacks a value that it needs. */
function expectWorkingRepairs(problem: DetectedProblem) {
  const rule = rules.find(({ id }) => id === problem.rule)
  if (!rule || 'manual' in rule.repairs) return
  const repairs = repairsOf(rule, problem)
  expect.soft(repairs, problem.id).not.toEqual([])
  for (const repair of repairs) {
    const runbook = findRunbook(repair.runbook ?? '')
    if (repair.kind === 'plan') expect.soft(runbook?.input.safeParse(repair.input).success, problem.id).toBe(true)
    if (repair.kind === 'form') expect.soft(runbook?.form, problem.id).toBeDefined()
  }
}

const goldenLines = (name: string): string[] => JSON.parse(readFileSync(fileOf(name), 'utf8'))

describe('each simulated world', () => {
  test.each(visits.map((visit) => [visit.readings.find(({ name }) => name !== undefined)?.name, visit] as const))(
    '%s',
    async (_, visit) => {
      const watcher = await watchScenario(visit)
      try {
        for (const { name, after = 0, first } of visit.readings) {
          await first?.(watcher)
          await watcher.wait(after)
          const found = findingLines(await watcher.read())
          if (name === undefined) continue
          if (writing) writeFileSync(fileOf(name), `${JSON.stringify(found, null, 2)}\n`)
          expect(found, name).toEqual(goldenLines(name))
        }
      } finally {
        await watcher.end()
      }
    },
  )
})

test('there is one file for each named reading', () => {
  expect(scenarios.length).toBeGreaterThan(10)
  expect(Object.keys(later).filter((scenario) => !scenarios.includes(scenario))).toEqual([])
  expect(readdirSync(directory).toSorted()).toEqual(
    names.map((name) => fileOf(name).slice(directory.length + 1)).toSorted(),
  )
})

test('nothing is found in healthy worlds', () => {
  expect(goldenLines('healthy')).toEqual([])
})

test('every rule finds a problem in at least one world', () => {
  const fired = new Set(names.flatMap(goldenLines).map((text) => text.split(' ')[0]))
  const expected = rules.filter(({ id, onlyInTests }) => onlyInTests === undefined && !volatile.has(id))
  expect(expected.map(({ id }) => id).filter((id) => !fired.has(id))).toEqual([])
})
