import { PveError } from '@steward/pve-client'
import { ReadRefused, type PveReader } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { createPveReader } from './pve-reader.ts'

const failingWith = (error: unknown) =>
  createPveReader({
    api: () => ({ call: () => Promise.reject(error) }),
    cluster: {},
    hide: (text: string) => text.replace('hunter2', '***'),
  } as never)

test.each<(pve: PveReader) => Promise<unknown>>([
  (pve) => pve.get('/pools'),
  (pve) => pve.cluster.qdevice(),
  (pve) => pve.node.updates('alder'),
])('a read fails with the engine’s error, without secrets: %s', async (read) => {
  const error = new PveError({ kind: 'forbidden', reason: 'not hunter2', call: 'x', path: '/x' })
  await expect(read(failingWith(error))).rejects.toEqual(new ReadRefused('not ***'))
})

test('an abort is passed on', async () => {
  const { reason } = AbortSignal.abort()
  await expect(failingWith(reason).cluster.qdevice()).rejects.toBe(reason)
})
