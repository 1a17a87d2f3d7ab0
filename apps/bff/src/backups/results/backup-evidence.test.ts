import { parseBackupLog } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { backupReasonOf, pickBackupEvidence } from './backup-evidence.ts'

test('an exit code is explained by the output of its own command only', () => {
  const failed = (vmid: number) =>
    `ERROR: Backup of VM ${vmid} failed - command 'tar cpf - | zstd' failed: exit code 70`
  const { results } = parseBackupLog(
    [
      'INFO: Starting Backup of VM 101 (lxc)',
      'INFO: zstd: error 70 : Write error : cannot write block : No space left on device',
      failed(101),
      'INFO: Starting Backup of VM 102 (lxc)',
      failed(102),
    ],
    pickBackupEvidence,
  )
  expect(results.map(backupReasonOf)[0]?.reason?.en).toBe('the backup storage is full')
  expect(results.map(({ line }) => line)).toEqual([
    'zstd: error 70 : Write error : cannot write block : No space left on device',
    "command 'tar cpf - | zstd' failed: exit code 70",
  ])
})
