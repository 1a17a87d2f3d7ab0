import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { createShareEndCheck } from './share-ends.ts'

const entry = { type: 'user', ugid: 'mia@pve', path: '/vms/101', roleid: 'Role' }

test.each([
  ['its token is refused', 'unauthorized', [entry], true],
  ['its token is refused, and the list is hidden', 'unauthorized', [], true],
  ['its token is refused, but the permission is gone', 'unauthorized', [{ ...entry, ugid: 'tom@pve' }], false],
  ['PVE does not answer', 'timeout', [entry], false],
] as const)('whether a share’s end is reported if %s', async (_, kind, data, isReported) => {
  const cluster = {
    api: () => ({ call: () => Promise.reject(new PveError({ kind, reason: '', call: 'raw', path: '' })) }),
    reader: () => ({ call: async () => ({ data }) }),
  }
  const check = createShareEndCheck({
    clock: { monotonic: () => 0 },
    credentials: { authOf: () => ({}) },
    findCluster: () => cluster,
  } as never)
  expect((await check({ id: 1, input: { id: 'mia@pve /vms/101 Role' } } as never, false)) !== null).toBe(isReported)
})
