import { expect, test } from 'vitest'
import { backup } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { planIn, testGuard } from '../../testing/tables.ts'
import { formerly, installed, isBack, localStorages, nas, node, singleNode } from '../testing/situations.ts'
import { whyNoRoom } from './room.ts'

const mib = 1024 ** 2
const withFree = (free: number): Situation => ({ 'space.usage': { free: free * mib, used: mib, total: 9999 * mib } })
const listing = (volid: string): Situation => ({ 'backup.files': [backup(18, { volid, bytes: 100 * mib })] })
const { volid: archive } = backup(18)
const snapshot = 'nas:backup/vm/101/2026-12-18T00:00:00Z'

test.each<[string, string, Situation, boolean]>([
  ['has less room than the compressed archive', archive, withFree(99), true],
  ['has as much', archive, withFree(100), false],
  ['does not tell its size', archive, { 'space.usage': null }, false],
  ['may compress a plain archive', archive.replace('.zst', ''), withFree(99), false],
  ['has less room than a Backup Server lists', snapshot, withFree(99), false],
  ['is plain LVM, and smaller than the disks', snapshot, { ...withFree(499), 'storage.kind': () => 'lvm' }, true],
])('a restore to a storage that %s', async (_, volid, change, isRefused) => {
  const pve = readerFor(combine(singleNode, listing(volid), change))
  const allocations = [{ storage: 'fast', bytes: 500 * mib }]
  expect((await whyNoRoom(pve, { node, vmid: 101, volid, allocations, isAlone: false }))?.key).toBe(
    isRefused ? 'rebuild.no-room' : undefined,
  )
})

test.each<[string, Situation, boolean, string?]>([
  ['are more than the free space', withFree(99), false, 'rebuild.little-room'],
  ['fit', withFree(100), false],
  ['are more, but it is restored alone', withFree(99), true],
  ['are more, but ZFS compresses them', { ...withFree(99), 'storage.kind': () => 'zfspool' }, false],
])('a container on a Backup Server whose files %s', async (_, change, isAlone, key) => {
  const volid = snapshot.replace('/vm/', '/ct/')
  const pve = readerFor(combine(singleNode, listing(volid), change))
  const allocations = [{ storage: 'fast', bytes: 500 * mib }]
  expect((await whyNoRoom(pve, { node, vmid: 101, volid, allocations, isAlone }))?.key).toBe(key)
})

testGuard('node-rebuild', 'backups-restore-101', combine(singleNode, listing(archive)), [
  ['earlier restores have taken the room', withFree(99), 'rebuild.no-room'],
  ['plain LVM has less room than the disks', { ...withFree(499), 'storage.kind': () => 'lvm' }, 'rebuild.no-room'],
  [
    'another guest has its VMID',
    { guest: { kind: 'lxc' }, 'GET /cluster/resources': [{ vmid: 101, type: 'lxc', node, status: 'stopped' }] },
    'clone.taken',
  ],
])

testGuard('node-rebuild', 'start-guest-101', combine(singleNode, isBack), [
  ['a later restore has filled its storage', withFree(1), 'restore.full'],
])

const checksIn = async (...changes: Situation[]) =>
  (await planIn('node-rebuild', combine(singleNode, ...changes))).plan.checks.map(({ says }) => says.key)

test.each([
  ['9000000 8999000 1000', true],
  ['0 0 0', false],
])('the plan warns of a storage whose total, used and free space are %s: %s', async (sizes, warns) => {
  const keys = await checksIn(installed({ 'pvesm status': `fast lvmthin active ${sizes} 0.00%` }))
  expect(keys.includes('rebuild.space')).toBe(warns)
})

test('the plan warns if disks go to the storage of their backups', async () => {
  const former = formerly({ answers: { 'GET /storage': [...localStorages, { ...nas, content: 'backup,images' }] } })
  const withoutFast = { 'GET /storage': localStorages.slice(0, 1) }
  expect(await checksIn(former)).not.toContain('rebuild.beside-backups')
  expect(await checksIn(former, withoutFast, { input: { storage: 'nas' } })).toContain('rebuild.beside-backups')
})
