import { expect, test } from 'vitest'
import { outputLookupFor } from '../engine/record.ts'
import { guestDiscard } from './discard.ts'

const input = { vmid: 202, by: 'ash' }
const guest = {
  vmid: 202,
  kind: 'lxc',
  node: 'beech',
  name: 'media',
  lock: null,
  template: false,
  memory: 0,
  tags: '',
  ha: { managed: false, state: null },
  disks: [{ key: 'mp0', volid: '/srv/media', cdrom: false }],
  ran: true,
}
const readings = { guest, life: 'silent', quorate: true, leavesFolder: false, unfreeable: [], neededBy: [] }

test('a directory of the old node is not said to be destroyed', () => {
  const keys = guestDiscard.checks(input, readings).map(({ says }) => says.key)
  expect(keys).toContain('discard.path')
  expect(keys).not.toContain('discard.disk')
})

test('if PVE fails on a disk that only the old node had, the way on is named', () => {
  const destroy = guestDiscard.steps(input, readings, outputLookupFor({ steps: [] })).at(-1)
  expect(
    destroy?.explainFailure?.({ outcome: 'failed', words: 'Could not statfs: No such file or directory', warnings: 0 }),
  ).toEqual({
    key: 'discard.disk-missing',
    params: { node: 'beech', file: '/etc/pve/nodes/ash/lxc/202.conf' },
  })
})
