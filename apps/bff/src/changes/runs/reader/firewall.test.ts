import { expect, test } from 'vitest'
import { firewallReader, linksOf } from './firewall.ts'

test.each([
  ['10.0.0.1', '10.0.0.1'],
  ['alder', '192.0.2.1'],
  ['alder-sync', '10.10.10.1'],
  ['only-in-dns', null],
])('the corosync link %s has the address %s', (host, address) => {
  const node = { name: 'alder', address: '192.0.2.1' }
  expect(linksOf({ nodeid: '1', ring1_addr: host }, node, '10.10.10.1 alder-sync\n')).toEqual({ 1: address })
})

const disk = 'nas:101/vm-101-disk-0.raw'
test.each<[string, object | null, string, string[]]>([
  ['running', { scsi0: disk }, 'images', ['alder']],
  ['paused', { scsi0: disk }, 'images', ['alder']],
  ['stopped', { scsi0: disk }, 'images', []],
  ['running', { scsi0: 'nas2:101/a.raw', unused0: disk, ide2: 'nas:iso/a.iso,media=cdrom' }, 'images', []],
  ['running', null, 'images', ['alder']],
  ['running', null, 'rootdir', ['alder']],
  ['running', null, 'backup', []],
])('a %s guest with %j needs a storage for %s on %j', async (state, values, content, nodes) => {
  const read = new Map(values ? [['101', { value: { values } }]] : [])
  const context = {
    unread: async () => ({
      guests: new Map([['101', { id: '101', node: 'alder', state }]]),
      storages: new Map([['alder/nas', { content: [content] }]]),
    }),
    clusterView: () => ({ poller: { gathered: () => ({ inputs: { guestConfigs: { read } } }) } }),
  }
  expect(await firewallReader(context as never, {} as never, '').nodesUsing('nas')).toEqual(nodes)
})
