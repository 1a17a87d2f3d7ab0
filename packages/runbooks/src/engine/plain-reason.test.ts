import { expect, test } from 'vitest'
import { destroyStep } from '../guest/delete.ts'
import { guest } from '../guest/testing/guest.ts'
import { explainPveError } from './plain-reason.ts'

test.each([
  ['KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.', 'no-kvm'],
  ["storage 'nas' is not online", 'storage-offline'],
  ["bridge 'vmbr7' does not exist", 'no-bridge'],
  ["kvm: -m 98304: cannot set up guest memory 'pc.ram': Cannot allocate memory", 'no-memory'],
  ["can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout", 'lock-file'],
  ['cluster not ready - no quorum?', 'no-quorum'],
])('"%s" is explained in plain words', (words, key) => {
  expect(explainPveError(words, 'engine.task-failed').key).toBe(`engine.${key}`)
})

test('an unknown text is shown as PVE wrote it', () => {
  expect(explainPveError('snapshot feature is not available\n', 'engine.refused')).toEqual({
    key: 'engine.refused-words',
    params: { words: 'snapshot feature is not available' },
  })
  expect(explainPveError('', 'engine.task-failed')).toMatchObject({ key: 'engine.task-failed' })
})

test('a read-only /etc/pve means lost quorum, which leaves a removal half done', () => {
  const words = "unable to open file '/etc/pve/nodes/alder/lxc/202.conf.tmp.1332' - Permission denied"
  expect(explainPveError(words, 'engine.task-failed').key).toBe('engine.no-quorum')
  expect(destroyStep(guest).explainFailure?.({ outcome: 'failed', words, warnings: 0 })?.key).toBe('delete.lost-quorum')
})
