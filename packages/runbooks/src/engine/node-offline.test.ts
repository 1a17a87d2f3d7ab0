import { expect, test } from 'vitest'
import type { NodeLiveness } from '../pve-reader.ts'
import { PveUnreachable } from '../reader/errors.ts'
import { readerWith } from '../reader/testing.ts'
import type { Step } from '../step.ts'
import { isActive } from './record.ts'
import { openToy, setTo, toyStep, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

const away = () => {
  throw new PveUnreachable('No route to host', { node: 'a' })
}

function openWith(life: () => Promise<NodeLiveness>, step: Partial<Step> = {}): Toy {
  const toy: Toy = openToy([toyStep(() => toy, 1, { act: setTo(1, true), ...step })])
  toy.ports.proof = readerWith({ node: { liveness: life }, cluster: { nodes: async () => [] } })
  toy.answers.push(() => ({ kind: 'task', upid: 'UPID:a' }))
  toy.onTask = away
  return toy
}
const offline = { key: 'engine.node-offline', params: { node: 'a' } }

test('a run whose node is offline asks and reserves nothing; a retry follows its task', async () => {
  const toy = openWith(async () => 'silent')
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: offline })
  expect(isActive(toy.run)).toBe(false)
  toy.onTask = () => void (toy.value = 1)
  transition(toy.run, { kind: 'retry' })
  expect((await toy.go()).state).toBe('succeeded')
  expect(toy.sent).toHaveLength(1)
})

test('it fails if nothing was sent yet', async () => {
  const toy = openWith(async () => 'silent', { guard: away })
  expect(await toy.go()).toMatchObject({ state: 'failed', problem: offline })
})

test('it waits while the cluster still sees the node, or no node answers', async () => {
  for (const life of [async () => 'online' as const, away])
    expect(await openWith(life).go()).toMatchObject({ state: 'paused', pausedFor: 'pve' })
})

test('a long command over SSH is not awaited on a node that is off', async () => {
  const act = { kind: 'shell', node: 'a', command: { name: 'packages-upgrade', digest: 'c' } } as const
  const toy = openWith(async () => 'silent', { act, waitSec: 7200 })
  toy.ports.pve = readerWith({ node: { updates: async () => [] } })
  toy.answers = [() => ({ kind: 'done' })]
  expect(await toy.go()).toMatchObject({ state: 'needs-attention', problem: offline })
  expect(toy.now).toBe(1000)
})
