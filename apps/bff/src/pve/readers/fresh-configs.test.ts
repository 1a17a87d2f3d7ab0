import { PveError } from '@steward/pve-client'
import { expect, test, vi } from 'vitest'
import { createFreshConfigReader } from './fresh-configs.ts'

function readerOf(type: string, pending: () => unknown) {
  const call = async (name: string) => {
    if (name === 'clusterResources') return { data: [{ vmid: 101, node: 'alder', type }] }
    return name === `${type}Pending` ? pending() : { data: [] }
  }
  const configs = createFreshConfigReader({
    api: { call },
    clock: { now: () => 1_000_000, monotonic: () => 1_000_000 },
    budget: { room: () => 100 },
    signal: new AbortController().signal,
    clusterState: () => ({ nodes: new Map([['alder', { state: 'online' }]]), guests: new Map() }),
    gathered: { inputs: { guestConfigs: { read: new Map() } } },
  } as never)
  const read = async (userCall?: unknown) => (await configs.read(() => ({ call: userCall }) as never)).get('101')?.value
  return { configs, read }
}

test('a slow response from before a change does not replace a newer one', async () => {
  const slow = Promise.withResolvers<{ data: object[] }>()
  const line = (value: string) => ({ data: [{ key: 'ipconfig0', value }] })
  const answers = [slow.promise, Promise.resolve(line('ip=10.0.0.7/24'))]
  const { configs, read } = readerOf('qemu', () => answers.shift())
  const before = read()
  await new Promise((done) => setImmediate(done))
  configs.noteWritten('101')
  await read()
  slow.resolve(line('ip=dhcp'))
  await before
  expect((await read())?.values['ipconfig0']).toBe('ip=10.0.0.7/24')
  expect((await before)?.values['ipconfig0']).toBe('ip=10.0.0.7/24')
})

test('a refused container is read once by the first user who may, and kept without its env', async () => {
  const refuse = () => Promise.reject(new PveError({ kind: 'forbidden' } as never))
  const data = [
    { key: 'memory', value: '512' },
    { key: 'env', value: 'TOKEN=old', pending: 'TOKEN=new' },
  ]
  const { read } = readerOf('lxc', refuse)
  expect(await read(refuse)).toBeUndefined()
  const expected = { values: { memory: '512' }, pending: [] }
  expect(await read(async () => ({ data }))).toEqual(expected)
  const later = vi.fn(refuse)
  expect(await read(later)).toEqual(expected)
  expect(later).not.toHaveBeenCalled()
})

test.each([
  ['forbidden', ['101']],
  ['timeout', []],
])('after the error "%s" a guest is unread, and with an earlier reading these are: %j', async (kind, later) => {
  const fail = () => Promise.reject(new PveError({ kind } as never))
  const answers = [fail, () => ({ data: [] }), fail]
  const { configs } = readerOf('lxc', () => answers.shift()?.())
  for (const expected of [['101'], [], later]) {
    configs.noteWritten('101')
    expect(await configs.unread(() => ({ call: fail }) as never)).toEqual(expected)
  }
})
