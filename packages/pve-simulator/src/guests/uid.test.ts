import { afterEach, expect, test } from 'vitest'
import { testBench, type Question, type TestBench } from '../testing/bench.ts'
import type { PveVersion, WorldDescription } from '../world/description.ts'
import { registrationOf } from '../world/guest-uid.ts'

let bench: TestBench
afterEach(() => bench.simulator.stop())

const stopped = { node: 'pve', type: 'lxc', run: 'stopped' } as const
const description: WorldDescription = {
  nodes: [{ name: 'pve' }],
  storages: [
    { id: 'local', type: 'dir', content: 'backup', total: 1e12 },
    { id: 'local-lvm', type: 'lvmthin', content: 'ct-vol', total: 1e12 },
  ],
  guests: [
    { ...stopped, vmid: 100, config: { mp0: 'local-lvm:vm-100-disk-1,mp=/data,backup=1,size=1G' } },
    { ...stopped, vmid: 101, without: ['meta'], snapshots: [{ name: 'old' }] },
  ],
}
const open = async (pve: PveVersion = '9.3') => void (bench = await testBench({ pve, description }))
const configOf = (vmid: number) => bench.world.guests.get(vmid)?.config ?? {}
const uidOf = (vmid: number) => registrationOf(configOf(vmid))?.uid

/** Returns the exit status of the task that the call starts. */
async function run(method: string, path: string, form: Question['form'] = {}): Promise<unknown> {
  const { data, reason } = await bench.ask(method, `/nodes/pve${path}`, {
    as: 'root',
    ...(method !== 'DELETE' && { form }),
  })
  if (typeof data !== 'string') return reason
  await bench.advance(600)
  const task = await bench.ask('GET', `/nodes/pve/tasks/${encodeURIComponent(data)}/status`)
  return (task.data as { exitstatus?: string }).exitstatus
}

test('guests have no uid before 9.3', async () => {
  await open('9.2')
  await run('PUT', '/lxc/100/config', { memory: 256 })
  expect(configOf(100)).not.toHaveProperty('meta')
})

test('an old guest gets its uid with the first write, and keeps it in a rollback', async () => {
  await open()
  expect(uidOf(101)).toBeUndefined()
  await run('PUT', '/lxc/101/config', { memory: 256 })
  const uid = uidOf(101)
  expect(uid).toMatch(/^[a-z2-7]{20}$/)
  expect(await run('POST', '/lxc/101/snapshot/old/rollback')).toBe('OK')
  expect((await bench.ask('GET', '/cluster/resources')).data).toContainEqual(
    expect.objectContaining({ vmid: 101, uid }),
  )
})

test('a clone keeps the time of creation, and gets its own uid', async () => {
  await open()
  expect(await run('POST', '/lxc/100/clone', { newid: 102 })).toBe('OK')
  expect(configOf(102).meta).toMatch(/^ctime=1760000100,rtime=\d+,uid=/)
  expect(uidOf(102)).not.toBe(uidOf(100))
})

test('a restore adopts a free uid, and does not replace a guest with another one', async () => {
  await open()
  const uid = uidOf(100)
  await run('POST', '/vzdump', { vmid: 100, storage: 'local' })
  const backup = `local:${bench.world.storage('local').volumes[0]?.name}`
  const restore = (vmid: number, more = {}) =>
    run('POST', '/lxc', { vmid, ostemplate: backup, restore: 1, storage: 'local-lvm', ...more })
  expect(await restore(102)).toBe('OK')
  const ofCopy = uidOf(102)
  expect(ofCopy).not.toBe(uid)
  expect(await restore(102, { force: 1 })).toMatch(/backup belongs to another guest/)
  expect(await restore(102, { force: 1, 'allow-identity-mismatch': 1 })).toBe('OK')
  expect(uidOf(102)).toBe(ofCopy)
  await run('DELETE', '/lxc/100')
  expect(await restore(103)).toBe('OK')
  expect(uidOf(103)).toBe(uid)
})

test('a mount point keeps its options when it grows', async () => {
  await open()
  expect(await run('PUT', '/lxc/100/resize', { disk: 'mp0', size: '2G' })).toBe('OK')
  expect(configOf(100).mp0).toBe('local-lvm:vm-100-disk-1,mp=/data,backup=1,size=2G')
})
