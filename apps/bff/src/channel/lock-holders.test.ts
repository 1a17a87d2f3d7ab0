import { expect, test } from 'vitest'
import { queryLockHolders, parseLockHolders } from './lock-holders.ts'

const output = '899 sleep\n902 task UPID:solo:\n'

test('each process is read from its line, also if its name contains spaces', () => {
  expect(parseLockHolders(output)).toEqual([
    { pid: 899, command: 'sleep' },
    { pid: 902, command: 'task UPID:solo:' },
  ])
  expect(parseLockHolders('')).toEqual([])
})

test('"no process" and "could not be asked" are different answers', async () => {
  const guest = { node: 'solo', kind: 'qemu', vmid: 105 } as const
  const answer = (ended: { status: number; output: string } | null) =>
    queryLockHolders({ ask: () => Promise.resolve(ended && { ...ended, digest: '', cut: false }) }, 'cluster', guest)
  expect(await answer({ status: 0, output })).toHaveLength(2)
  expect(await answer({ status: 0, output: '' })).toEqual([])
  expect(await answer({ status: 124, output: '' })).toBeNull()
  expect(await answer(null)).toBeNull()
})
