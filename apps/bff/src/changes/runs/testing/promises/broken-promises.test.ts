import { expect, test } from 'vitest'
import { lost } from './broken-promises.ts'

const guest = { vmid: 101, snapshots: ['before'], config: { scsi0: 'fast:vm-101-disk-0' } }
const state = (files: string[], guests: object[] = [guest]) =>
  ({ guests, storages: [{ id: 'nas', volumes: files.map((name) => ({ name })) }] }) as never
const plan = {
  impact: { data: 'lost' },
  deletes: [],
  effects: [{ kind: 'deletes-disks', id: '102' }],
  steps: [{ act: { kind: 'pve', method: 'DELETE', path: '/nodes/alder/storage/nas/content/nas%3Aold' } }],
} as never

test.each([
  ['nas:new', state([])],
  ['guest 101', state(['new'], [])],
  ['a disk of 101', state(['new'], [{ ...guest, config: {} }])],
  ['snapshot before of 101', state(['new'], [{ ...guest, snapshots: [] }])],
])('a plan that announces another loss does not excuse that of %s', (what, after) => {
  expect(lost(plan, state(['old', 'new']), after)).toEqual([expect.stringContaining(what)])
})
