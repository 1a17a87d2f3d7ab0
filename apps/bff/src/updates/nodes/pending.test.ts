import { nodeRow } from '@steward/contracts/testing'
import type { PveApi } from '@steward/pve-client'
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { systemClock } from '../../runtime/clock.ts'
import { createUpdatesWatch, type UpdatesQuery } from './pending.ts'

const changelog = (name: string) =>
  `${name} (2) stable; urgency=medium\n\n  * ${name === 'p0' ? 'CVE-2026-1234' : 'Fix'}\n`

/** Two nodes that wait for the same packages, of which the first has a security fix. */
function open(packages: number, { isOffline = false } = {}) {
  let nowSec = 100_000
  const calls: string[] = []
  const call = async (name: string, args: { name: string }) => {
    calls.push(name)
    if (name === 'nodeAptChangelog') return { data: isOffline ? 'E: Failed to fetch' : changelog(args.name) }
    const length = name === 'nodeAptUpdates' ? packages : 0
    return { data: Array.from({ length }, (_, at) => ({ Package: `p${at}`, OldVersion: '1', Version: '2' })) }
  }
  const watch = createUpdatesWatch({ ...systemClock, now: () => nowSec * 1000 })
  const nodes = [nodeRow('alder'), nodeRow('birch')]
  return {
    count: (name: string) => calls.filter((candidate) => candidate === name).length,
    /** Queries twice, because the first query only starts the reading. */
    ask: async (afterSec = 0, more: Partial<UpdatesQuery> = {}) => {
      nowSec += afterSec
      const api = { call } as unknown as PveApi
      const question = {
        cluster: 'lab',
        nodes,
        api,
        mayList: () => true,
        lastTask: () => undefined,
        updatedAt: 0,
        ...more,
      }
      watch(question)
      await setImmediate()
      return watch(question)
    },
  }
}

test('lists are read once an hour or after a change, and each changelog only once', async () => {
  const { ask, count } = open(3)
  expect(await ask()).toEqual({
    byNode: { alder: { packages: 3, security: 1 }, birch: { packages: 3, security: 1 } },
    packages: 3,
    security: ['p0'],
    unchecked: 0,
    unknown: [],
    isReading: false,
  })
  await ask(3000)
  expect(count('nodeAptUpdates')).toBe(2)
  await ask(600)
  expect(count('nodeAptUpdates')).toBe(4)
  for (const afterSec of [20, 20])
    await ask(afterSec, { lastTask: (node) => (node === 'alder' ? 'UPID:1' : undefined) })
  expect([count('nodeAptUpdates'), count('nodeAptChangelog')]).toEqual([5, 3])
  await ask(20, { updatedAt: 103_650 })
  expect(count('nodeAptUpdates')).toBe(7)
})

test('many changelogs are spread over minutes', async () => {
  const { ask } = open(30)
  expect(await ask()).toMatchObject({ packages: 30, unchecked: 10, isReading: true })
  expect(await ask(60)).toMatchObject({ unchecked: 0, isReading: false })
})

test('a node that cannot reach the vendors is not asked for every changelog', async () => {
  const { ask, count } = open(30, { isOffline: true })
  expect(await ask()).toMatchObject({ security: [], unchecked: 30, isReading: false })
  expect(count('nodeAptChangelog')).toBe(3)
})

test('an empty list without a known refresh is unknown', async () => {
  expect((await open(0).ask()).unknown.map(({ why }) => why)).toEqual(['not-refreshed', 'not-refreshed'])
})

test('a user without the permission does not get what was read for another', async () => {
  const { ask } = open(3)
  expect((await ask()).packages).toBe(3)
  const refused = await ask(0, { mayList: () => false })
  expect(refused).toMatchObject({ packages: 0, security: [], unknown: [{ why: 'no-right' }, { why: 'no-right' }] })
})
