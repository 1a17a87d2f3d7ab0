import { afterEach, expect, test } from 'vitest'
import { eventually } from '../../../../testing/steward.ts'
import { openWorldOf, type RunWorld } from '../../testing/world.ts'
import { nas, thin } from './testing.ts'

let world: RunWorld
afterEach(() => world.end())

test('the plan of a backup job names what it leaves out of its guests', async () => {
  const guests = [
    { vmid: 101, node: 'pve', config: { scsi1: 'local-lvm:vm-101-disk-1,backup=0,size=8G' } },
    { vmid: 102, node: 'pve', type: 'lxc', config: { mp0: '/srv/media,mp=/media' } },
    { vmid: 103, node: 'pve' },
  ]
  world = await openWorldOf({ nodes: [{ name: 'pve' }], storages: [thin, nas], guests }, { pve: '9.2' })
  world.steward.scan()
  const warnings = async (input: object) =>
    (await world.plan('backup-job-create', { storage: 'nas', time: '02:30', ...input })).checks
      .filter(({ level }) => level === 'warning')
      .map(({ id }) => id)
  await eventually(async () => (await warnings({})).length >= 2, 'the configurations to be read')
  expect(await warnings({})).toEqual(['101/left-out', '102/bind-mounts'])
  expect(await warnings({ which: 'some', vmids: [102, 103] })).toEqual(['102/bind-mounts'])
})
