import { expect, test } from 'vitest'
import { destroyStep } from '../guest/delete.ts'
import { guest } from '../guest/testing/guest.ts'
import { explainPveError } from './reason.ts'

const at = (line: string) => `2026-11-22 16:14:40 ${line}`

test.each([
  [
    'a disk that cannot be moved',
    'migration aborted',
    [
      at("starting migration of VM 100 to node 'pve2' (10.0.0.2)"),
      at("can't migrate local disk 'data:100/a.qcow2': local cdrom image"),
      at("ERROR: Problem found while scanning volumes - can't migrate VM - check log"),
      at('aborting phase 1 - cleanup resources'),
      at(
        "ERROR: migration aborted (duration 00:00:01): Problem found while scanning volumes - can't migrate VM - check log",
      ),
      'TASK ERROR: migration aborted',
    ],
    "can't migrate local disk 'data:100/a.qcow2': local cdrom image",
  ],
  [
    'a target that refuses the key',
    'migration aborted',
    [
      at("ERROR: migration aborted (duration 00:00:00): Can't connect to destination address using public key"),
      'TASK ERROR: migration aborted',
    ],
    "Can't connect to destination address using public key",
  ],
  [
    'HA, whose reason has no prefix',
    "command 'ha-manager migrate vm:513 pve6' failed: exit code 255",
    [
      'Requesting HA migration for VM 513 to node pve6',
      "service 'vm:513' in error state, must be disabled and fixed first",
      "TASK ERROR: command 'ha-manager migrate vm:513 pve6' failed: exit code 255",
    ],
    "service 'vm:513' in error state, must be disabled and fixed first",
  ],
  [
    'a final message with the reason',
    'VM is locked (backup)',
    ['TASK ERROR: VM is locked (backup)'],
    'VM is locked (backup)',
  ],
  [
    'a card that cannot be connected',
    'start failed: QEMU exited with code 1',
    [
      'generating cloud-init ISO',
      "no physical interface on bridge 'vmbr0'",
      'kvm: -netdev type=tap,id=net0: network script /usr/libexec/qemu-server/pve-bridge failed with status 6400',
      'TASK ERROR: start failed: QEMU exited with code 1',
    ],
    "no physical interface on bridge 'vmbr0'",
  ],
  [
    'a start without a reason',
    'start failed: QEMU exited with code 1',
    ['TASK ERROR: start failed: QEMU exited with code 1'],
    'start failed: QEMU exited with code 1',
  ],
  ['a log without a reason', 'migration aborted', ['no content'], 'migration aborted'],
])('%s is explained from the log', (_, words, log, reason) => {
  expect(explainPveError({ log, words }, 'engine.task-failed').words).toBe(reason)
})

test('a known cause is told in both languages', () => {
  expect(explainPveError({ words: "bridge 'vmbr7' does not exist" }, 'engine.refused').says).toMatchObject({
    key: 'engine.cause',
    params: {
      cause: 'bridge-missing',
      title: 'A network bridge is missing',
      'title.zh-CN': '缺少网桥',
      words: "bridge 'vmbr7' does not exist",
    },
  })
})

test('an unknown text is shown as PVE wrote it', () => {
  expect(explainPveError({ words: 'something odd\n' }, 'engine.refused').says).toEqual({
    key: 'engine.refused-words',
    params: { words: 'something odd' },
  })
  expect(explainPveError({ words: '' }, 'engine.task-failed').says).toEqual({ key: 'engine.task-failed' })
})

test('a read-only /etc/pve means lost quorum, which leaves a removal half done', () => {
  const words = "unable to open file '/etc/pve/nodes/alder/lxc/202.conf.tmp.1332' - Permission denied"
  expect(destroyStep(guest).explainFailure?.({ outcome: 'failed', words, warnings: 0 })?.key).toBe('delete.lost-quorum')
})
