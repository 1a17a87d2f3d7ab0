import { expect, test } from 'vitest'
import { guest } from '../guest/testing/guest.ts'
import type { ShutdownPolicy } from '../shared/node/shutdown-policy.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { now } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { plannedStep, planIn } from '../testing/tables.ts'
import { nodePower } from './power.ts'

const node = {
  name: 'alder',
  isMember: true,
  answers: true,
  hasFigures: true,
  memoryFree: null,
  version: null,
  maintenance: false,
}
const plan = (command: 'reboot' | 'shutdown', policy: ShutdownPolicy | null, maintenance = false) => {
  const readings = {
    node: { ...node, maintenance },
    guests: [{ ...guest, ha: { managed: true, state: 'started' } }],
    tasks: [],
    votes: null,
    policy,
    self: false,
    allSeen: true,
    uptime: 1,
  }
  const input = { node: 'alder', command }
  const says = nodePower.checks(input, readings).find(({ id }) => id === 'ha')?.says.key
  return [says?.replace('node-power.ha-', ''), nodePower.impact(input, readings).downtime]
}

test('with every policy except one, HA stops its guests when their node shuts down', () => {
  expect(plan('reboot', 'conditional')).toEqual(['waits', 'restart'])
  expect(plan('shutdown', 'conditional')).toEqual(['recovers', 'off'])
  expect(plan('shutdown', 'freeze')).toEqual(['waits', 'off'])
  expect(plan('reboot', 'failover')).toEqual(['recovers', 'restart'])
  expect(plan('reboot', 'migrate')).toEqual(['moves', 'none'])
  expect(plan('reboot', 'conditional', true)).toEqual(['moves', 'none'])
  expect(plan('reboot', null)).toEqual(['unknown', 'restart'])
})

const shutdown: Situation = { input: { node: 'alder', command: 'shutdown' } }
const alone: Situation = { beech: null, cedar: null }
const silent: Situation = {
  'node.uptime': null,
  'node.liveness': () => {
    throw new PveUnreachable('no node answers')
  },
}

test.each<[string, Situation, boolean]>([
  ['it still answers', {}, false],
  ['the others report it as offline', { 'node.uptime': null, alder: { online: false } }, true],
  ['the others have not noticed yet', silent, false],
  ['it has booted again', { 'node.uptime': 40, elapsedSec: 600 }, true],
  ['it has booted again, long ago', { 'node.uptime': 20_000, elapsedSec: 30_000 }, true],
  ['it was the only node, and is silent', { ...alone, ...silent }, true],
  ['it is the only node, and is slow', { ...alone, 'node.uptime': null }, false],
])('a shutdown has ended if %s: %s', async (_, situation, hasEnded) => {
  const step = await plannedStep('node-power', 'shutdown', shutdown)
  expect((await step.verify(readerFor(situation), { uptime: 9000, at: now })) === null).toBe(hasEnded)
})

test('HA does not start the guests of the last node elsewhere', async () => {
  const last = {
    beech: { online: false },
    cedar: { online: false },
    guest: { ha: { managed: true, state: 'started' } },
  }
  const { checks } = (await planIn('node-power', combine(shutdown, last))).plan
  expect(checks.find(({ id }) => id === 'ha')?.says.key).toBe('node-power.ha-waits')
})

test.each([
  ['shutdown', true],
  ['reboot', false],
])('a %s that would reset another node offers to shut down everything: %s', async (command, isOffered) => {
  const needed = { cedar: { online: false }, 'safety.ha': { resources: [], watched: ['beech'] } }
  const { checks } = (await planIn('node-power', { ...needed, input: { node: 'alder', command } })).plan
  const ways = checks.find(({ id }) => id === 'ha-reset')?.waysOut ?? []
  expect(ways.length).toBeGreaterThan(0)
  expect(ways.some((way) => 'runbook' in way && way.runbook === 'cluster-shutdown')).toBe(isOffered)
})

test.each([
  ['reboot', '0', true],
  ['reboot', '1', false],
  ['shutdown', '0', false],
])('a %s names a guest with onboot=%s as staying off: %s', async (command, onboot, isNamed) => {
  const { checks } = (await planIn('node-power', { input: { node: 'alder', command }, config: { onboot } })).plan
  expect(checks.some(({ id }) => id === 'stays-off')).toBe(isNamed)
})
