import { findRunbook } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { hiddenFields } from './hidden.ts'

test.each([
  ['was not read', null, []],
  ['has a cloud-init drive', { ide2: 'nas:vm-900-cloudinit,media=cdrom' }, []],
  ['has no cloud-init drive', {}, ['auto6']],
])(
  'an address option is hidden only if the template is known to lack cloud-init: its configuration %s',
  (_, values, hidden) => {
    const poller = {
      clusterState: () => ({ guests: new Map([['900', { id: '900', template: true }]]), nodes: [], storages: [] }),
      gathered: () => ({ inputs: { guestConfigs: { read: new Map(values && [['900', { value: { values } }]]) } } }),
    }
    const sent = { vmid: 900, auto6: false }
    expect(hiddenFields(findRunbook('guest-clones')!, { sent, parsed: sent }, { poller } as never)).toEqual(hidden)
  },
)

test('no setting of a storage is hidden, because its type is not known here', () => {
  const poller = { clusterState: () => ({ guests: new Map(), nodes: [], storages: [] }) }
  const sent = { storage: 'nas', 'keep-daily': 7, options: 'soft' }
  expect(hiddenFields(findRunbook('storage-edit')!, { sent, parsed: sent }, { poller } as never)).toEqual([])
})
