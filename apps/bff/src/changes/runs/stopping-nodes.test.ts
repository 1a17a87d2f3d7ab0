import type { RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { createStoppingNodes } from './stopping-nodes.ts'

function sending(command: string): RunRecord {
  const act = { kind: 'pve', node: 'cedar', path: '/nodes/cedar/status', parameters: { command } }
  const steps = [{ state: 'doing', intent: { act, at: 50 } }]
  return { id: 7, cluster: 'home', user: 'root@pam', actor: { kind: 'user' }, state: 'running', steps } as never
}

test('a shutdown is remembered after its run, until the node is told to reboot', () => {
  let active = [sending('shutdown')]
  const { of } = createStoppingNodes(
    () => active,
    () => 60,
  )
  of('home')
  active = []
  expect(of('home')).toMatchObject({ value: [], shutdowns: [{ run: 7, node: 'cedar', user: 'root@pam', since: 50 }] })
  active = [sending('reboot')]
  expect(of('home').shutdowns).toEqual([])
})

test('a shutdown is remembered if its run has begun and ended between two polls', () => {
  const { of, noteEnd } = createStoppingNodes(
    () => [],
    () => 60,
  )
  const before = of('home')
  const { steps, ...run } = sending('shutdown')
  noteEnd({ ...run, state: 'succeeded', steps: steps.map((step) => ({ ...step, state: 'done' })) })
  expect(of('home')).not.toBe(before)
  expect(of('home')).toMatchObject({ value: [], shutdowns: [{ run: 7, node: 'cedar', user: 'root@pam', since: 50 }] })
})

function shuttingDownAll(states: Record<string, object>, more: object = {}): RunRecord {
  const facts = { nodes: [{ name: 'alder' }, { name: 'beech' }], running: [], self: { node: 'alder' } }
  const steps = ['disarm', 'off', 'quorum'].map((id) => ({ id, state: 'waiting', ...states[id] }))
  return {
    ...sending('shutdown'),
    runbook: 'cluster-shutdown',
    pausedFor: null,
    startedAt: 10,
    facts,
    steps,
    ...more,
  } as never
}

const isBack = { disarm: { state: 'done' }, off: { state: 'done', endedAt: 1000 } }
const signedOut = { state: 'paused', pausedFor: 'sign-in' }

test.each<[string, RunRecord, number, boolean]>([
  ['before its first write', shuttingDownAll({}), 20, true],
  ['after days off', shuttingDownAll({ off: { state: 'doing' } }, signedOut), 500_000, true],
  ['while guests start', shuttingDownAll({ ...isBack, quorum: { state: 'done' } }), 5000, true],
  ['while the nodes boot', shuttingDownAll({ ...isBack, quorum: { state: 'doing' } }, signedOut), 1900, true],
  [
    'long without quorum',
    shuttingDownAll({ ...isBack, quorum: { state: 'doing' } }, { state: 'paused', pausedFor: 'pve' }),
    1901,
    false,
  ],
  ['long without a sign-in', shuttingDownAll(isBack, signedOut), 1901, false],
  ['while it waits for a decision', shuttingDownAll(isBack, { state: 'needs-attention' }), 1100, false],
])('a shutdown of everything lists all its nodes %s', (_, run, now, isListed) => {
  const entries = ['alder', 'beech'].map((node) => ({
    run: 7,
    node,
    reboots: false,
    since: 10,
    isClusterShutdown: true,
  }))
  expect(
    createStoppingNodes(
      () => [run],
      () => now,
    ).of('home').value,
  ).toEqual(isListed ? entries : [])
})
