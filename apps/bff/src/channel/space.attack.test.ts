import { afterAll, beforeEach, expect, test } from 'vitest'
import { fakeNode } from './testing/node.ts'

const node = fakeNode()
beforeEach(() => node.forget())
afterAll(() => node.remove())

test.each([
  ['linear', 1, []],
  ['thin', 1, []],
  ['thin-pool', 0, ['lvextend --poolmetadatasize 64m pve/data']],
])('only a thin pool is enlarged: a %s volume ends with %i', (type, status, calls) => {
  node.program('lvs', `echo '  ${type}'`)
  expect(node.send({ name: 'thin-pool-grow', pool: 'pve/data', part: 'metadata', mib: 64 }).status).toBe(status)
  expect(node.calls().slice(1)).toEqual(calls)
})

test.each([
  [0, ['pct fstrim 108', 'systemd-run -qu steward-done-trim-108 true']],
  [2, ['pct fstrim 108']],
])('a receipt is left only after success: exit status %i', (status, calls) => {
  node.program('pct', `exit ${status}`)
  expect(node.send({ name: 'container-trim', vmid: 108 }).status).toBe(status)
  expect(node.calls()).toEqual(calls)
})

test('the root disk is measured read-only, in a mount namespace of its own', () => {
  node.send({ name: 'space-report', of: 'root' })
  expect(node.calls()[0]).toMatch(/^unshare -m sh -c mount -n --bind -o ro \/ \/mnt && /)
})
