import { expect, test } from 'vitest'
import { createWireLog } from './wire-log.ts'

test('a call that was killed before its answer does not get that of the next call', async () => {
  const lines = [
    { kind: 'call', text: 'DELETE /a' },
    { kind: 'call', text: 'DELETE /b' },
    { kind: 'answer', text: '200 UPID:b' },
  ]
  const entries: unknown[] = []
  const log = createWireLog({
    clock: { now: () => 0 },
    store: { log: async () => lines },
    audit: { append: (entry: unknown) => entries.push(entry) },
  } as never)
  await log.end({ actor: { kind: 'user' } } as never, { subject: {}, title: {} } as never)
  expect(entries).toMatchObject([
    {
      calls: [
        { status: null, result: '' },
        { status: 200, result: 'UPID:b' },
      ],
    },
  ])
})
