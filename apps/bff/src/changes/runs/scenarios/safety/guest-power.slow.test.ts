import { afterEach, expect, test } from 'vitest'
import { openWorldOf, type RunWorld } from '../../testing/world.ts'
import { failedChecksOf, nas, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())
const open = async (description: object, pve = '9.2') => void (world = await openWorldOf(description, { pve }))

test('a start is blocked by an ISO image on a disabled storage, and a batch of shutdowns has downtime', async () => {
  await open({
    nodes: [{ name: 'pve' }],
    storages: [thin, { ...nas, disabled: true }],
    guests: [
      { vmid: 101, name: 'off', node: 'pve', run: 'stopped', config: { ide2: 'nas:iso/debian.iso,media=cdrom' } },
      { vmid: 102, name: 'on', node: 'pve' },
    ],
  })
  expect(failedChecksOf(await world.plan('guest-power', { vmid: 101, action: 'start' }))).toEqual([
    'block power.storage-disabled',
  ])
  const runs = [101, 102].map((vmid) => ({ runbook: 'guest-power', input: { vmid, action: 'shutdown' } }))
  expect(await world.plan('many', { runs })).toMatchObject({
    impact: { downtime: 'off' },
    effects: ['101', '102'].map((id) => ({ kind: 'stops-guest', id })),
  })
})

test('fewer cores than active CPUs are a warning, and block the next start', async () => {
  const guests = [{ vmid: 101, node: 'pve', run: 'stopped', config: { cores: 2, vcpus: 2 } }]
  await open({ nodes: [{ name: 'pve' }], storages: [thin], guests })
  const { checks } = await world.run('guest-config', { vmid: 101, cores: 1 })
  expect(checks).toContainEqual(expect.objectContaining({ id: 'vcpus', level: 'warning' }))
  const start = await world.plan('guest-power', { vmid: 101, action: 'start' })
  expect(failedChecksOf(start)).toEqual(['block config.vcpus-over-cores'])
})

test.each([
  [{ hostpci0: '01:00,pcie=1' }, []],
  [{ hostpci0: '0000:02:00.0' }, ['block power.no-device']],
  [{ hostpci0: 'mapping=gpu' }, []],
  [{ hostpci0: 'mapping=nic' }, ['block power.no-mapping']],
  [{ hostpci0: 'mapping=moved' }, ['block power.no-mapping']],
  [{ virtiofs0: 'share' }, ['block power.no-mapping']],
  [{ usb0: 'mapping=stick' }, ['block power.no-mapping']],
  [{ usb0: 'host=1a86:55d4' }, []],
  [{ scsi0: 'gone:vm-101-disk-0,size=8G', scsi1: 'gone:vm-101-disk-1,size=8G' }, ['block power.no-storage']],
])('the start of a VM with %o has the checks %o', async (config, expected) => {
  await open({
    nodes: [{ name: 'pve', pci: [{ id: '0000:01:00.0', class: '0x030000', iommugroup: 1 }] }],
    storages: [thin],
    mappings: {
      usb: [],
      pci: [
        { id: 'gpu', map: ['node=pve,path=0000:01:00.0,id=10de:1c82'] },
        { id: 'moved', map: ['node=pve,path=0000:05:00.0,id=8086:1533'] },
      ],
    },
    guests: [{ vmid: 101, node: 'pve', run: 'stopped' }],
  })
  await world.simulator.event('guest-set', { vmid: 101, config })
  expect(failedChecksOf(await world.plan('guest-power', { vmid: 101, action: 'start' }))).toEqual(expected)
})

test('a snapshot of a VM whose storage is gone is blocked with that reason', async () => {
  await open({ nodes: [{ name: 'pve' }], storages: [thin], guests: [{ vmid: 101, node: 'pve', run: 'stopped' }] })
  await world.simulator.event('guest-set', { vmid: 101, config: { scsi0: 'gone:vm-101-disk-0,size=8G' } })
  expect(failedChecksOf(await world.plan('guest-snapshot', { vmid: 101, name: 'before' }))).toContain(
    'block power.no-storage',
  )
})
