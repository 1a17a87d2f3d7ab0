import { expect, test } from 'vitest'
import { parseBackupLog } from './backup-log.ts'

test('each guest has its own result, and a failure has its reason', () => {
  expect(
    parseBackupLog([
      "INFO: starting new backup job: vzdump --all 1 --notes-template 'a --storage x' --storage nas",
      'INFO: Starting Backup of VM 101 (qemu)',
      'INFO: Finished Backup of VM 101 (00:00:03)',
      'INFO: Starting Backup of VM 102 (qemu)',
      'ERROR: Backup of VM 102 failed - VM is locked (snapshot)',
      'TASK ERROR: job errors',
    ]),
  ).toEqual({
    storage: 'nas',
    results: [
      { vmid: 101, isOk: true },
      { vmid: 102, isOk: false, line: 'VM is locked (snapshot)' },
    ],
  })
})

test('an aborted task fails the guests that it did not reach, but not those of other nodes', () => {
  const { results } = parseBackupLog([
    'INFO: starting new backup job: vzdump 101 102 103 --storage nas',
    'INFO: skip external VMs: 103',
    'ERROR: Backup job failed - hook script failed',
  ])
  const line = 'Backup job failed - hook script failed'
  expect(results).toEqual([101, 102].map((vmid) => ({ vmid, isOk: false, line })))
})
