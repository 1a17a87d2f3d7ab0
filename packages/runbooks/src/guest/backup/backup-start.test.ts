import { expect, test } from 'vitest'
import { readerWith, type ReaderOverrides } from '../../reader/testing.ts'
import { guest } from '../testing/guest.ts'
import { readBackupProblems } from './backup-start.ts'

const values = {
  scsi0: 'local:101/vm-101-disk-0.qcow2',
  ide2: 'local:iso/gone.iso,media=cdrom',
  net0: 'virtio,bridge=vmbr9',
}
const reads: ReaderOverrides = {
  guest: {
    atNextStart: async () => values,
    config: async () => ({ digest: 'd1', pending: {}, values }),
    runningBeside: async () => [],
    vcpus: async () => 8,
  },
  storage: { on: async () => [], findVolume: async ({ volid }) => (volid.includes('gone') ? 'missing' : 'there') },
  node: { bridges: async () => ({ all: [], isFresh: true }) },
  cluster: {
    nodes: async () => [
      {
        name: 'alder',
        isMember: true,
        answers: true,
        hasFigures: true,
        cpus: 4,
        hvm: false,
        memoryFree: null,
        version: '9.2.11',
        maintenance: false,
      },
    ],
  },
}
const parts = async (status: string, mode: string, own: ReaderOverrides = {}) =>
  (await readBackupProblems({ ...guest, status }, mode, readerWith(reads, own))).map(({ part }) => part)

test('a VM that is off is started for its backup, so everything for a start must exist', async () => {
  const all = ['ide2', 'net0', 'kvm', 'cores']
  expect(await parts('running', 'snapshot')).toEqual([])
  expect(await parts('running', 'stop')).toEqual(all)
  expect(await parts('stopped', 'snapshot')).toEqual(all)
  const unsaved = { ...values, scsi0: `${values.scsi0},backup=0` }
  const config = async () => ({ digest: 'd1', pending: {}, values: unsaved })
  expect(await parts('stopped', 'snapshot', { guest: { config } })).toEqual([])
})
