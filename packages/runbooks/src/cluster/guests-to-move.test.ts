import { expect, test } from 'vitest'
import type { GuestNow, StorageSettings } from '../pve-reader.ts'
import { readerWith, type ReaderOverrides } from '../reader/testing.ts'
import type { OutputLookup } from '../text.ts'
import { guestsToMoveChecks, readGuestsToMove } from './guests-to-move.ts'
import { restoreAfterJoinSteps, backUpAndRemoveSteps } from './guests-to-move-steps.ts'

const guest = (vmid: number, more: Partial<GuestNow> = {}): GuestNow => ({
  vmid,
  kind: 'qemu',
  node: 'pve2',
  name: `guest${vmid}`,
  status: 'running',
  qmp: 'running',
  qemuAnswers: true,
  lock: null,
  template: false,
  uptime: 100,
  ha: { managed: false, state: null },
  memory: 1,
  tags: '',
  ...more,
})
const settings = (storage: string, place: string, more: Partial<StorageSettings> = {}): StorageSettings => ({
  storage,
  place,
  content: ['backup', 'images', 'rootdir'],
  nodes: null,
  chained: false,
  ...more,
})

type World = {
  guests: readonly GuestNow[]
  configs: Readonly<Record<number, Readonly<Record<string, string>>>>
  own?: readonly StorageSettings[]
  taken?: readonly number[]
  pool?: string
}
async function look({ guests, configs, own = [settings('local', 'dir|/var/lib/vz')], taken = [], pool }: World) {
  const joining: ReaderOverrides = {
    node: { guests: () => Promise.resolve(guests) },
    guest: {
      config: ({ vmid }) => Promise.resolve({ digest: '', values: configs[vmid] ?? {}, pending: {} }),
      snapshots: () => Promise.resolve([]),
      atNextStart: () => Promise.resolve(null),
      vcpus: () => Promise.resolve(null),
      pool: () => Promise.resolve(pool ?? null),
    },
    cluster: { nodes: () => Promise.resolve([]) },
    storage: {
      settings: () => Promise.resolve(own),
      on: (node) =>
        Promise.resolve(
          own.map(({ storage, content }) => ({
            storage,
            node: node ?? '',
            content,
            shared: false,
            free: 1e12,
            filled: null,
            active: true,
            kind: 'dir',
          })),
        ),
    },
  }
  const cluster: ReaderOverrides = {
    guest: { find: (vmid) => Promise.resolve(taken.includes(vmid) ? guest(vmid) : null) },
    cluster: {
      pools: () => Promise.resolve(['team']),
      freeVmids: (count, first = 100) => Promise.resolve(Array.from({ length: count }, (_, index) => first + index)),
    },
    storage: {
      settings: () => Promise.resolve([settings('local', 'dir|/var/lib/vz'), settings('nas', 'nfs|10.0.0.9|/b')]),
    },
  }
  return readGuestsToMove({ joining: readerWith(joining), cluster: readerWith(cluster), node: 'pve2', taken: [] })
}
const nothingKnown: OutputLookup = () => {
  throw new Error('nothing is known yet')
}
const blocks = async (world: World) =>
  guestsToMoveChecks(await look(world), 'pve2')
    .filter(({ level }) => level === 'block')
    .map(({ id }) => id)

test('a guest with a disk that backups leave out is not moved, and its node does not join', async () => {
  const configs = {
    100: { scsi0: 'local:vm-100-disk-0,size=8G', scsi1: 'local:vm-100-disk-1,backup=0,size=1T' },
    101: { scsi0: 'local:vm-101-disk-0,size=8G', unused0: 'local:vm-101-disk-1' },
    102: { rootfs: 'local:vm-102-disk-0,size=8G', mp0: 'local:vm-102-disk-1,mp=/data,size=1T' },
    103: {
      rootfs: 'local:vm-103-disk-0,size=8G',
      mp0: '/srv/data,mp=/data',
      mp1: 'local:vm-103-disk-1,mp=/b,backup=1',
    },
  }
  const guests = [guest(100), guest(101), guest(102, { kind: 'lxc' }), guest(103, { kind: 'lxc' })]
  expect(await blocks({ guests, configs })).toEqual(['disks-100', 'disks-101', 'disks-102'])
})

test('backups go only to a storage that the cluster also has, and disks to one that exists there', async () => {
  const configs = { 100: { scsi0: 'tank:vm-100-disk-0,size=8G' } }
  const own = [settings('nas', 'nfs|10.0.0.8|/other'), settings('tank', 'zfspool|tank', { content: ['images'] })]
  expect(await blocks({ guests: [guest(100)], configs, own })).toEqual(['backups', 'storage-100'])
  expect(await blocks({ guests: [guest(100, { lock: 'backup' })], configs: { 100: { protection: '1' } } })).toEqual([
    'protection-100',
    'lock-100',
  ])
})

test('guests are removed only after all backups are made, templates last, and VMIDs in use are changed', async () => {
  const guests = [guest(100, { status: 'stopped', template: true }), guest(101)]
  const toMove = await look({ guests, configs: {}, taken: [100] })
  const moveOut = { node: 'pve2', at: { node: 'pve2' }, known: nothingKnown, hasJoined: false }
  expect(backUpAndRemoveSteps(toMove, moveOut).map(({ id }) => id)).toEqual([
    'backup-pve2-100',
    'off-pve2-101',
    'backup-pve2-101',
    'remove-pve2-101',
    'remove-pve2-100',
  ])
  expect(toMove.passengers.map(({ vmid }) => vmid)).toEqual([102, 101])
  expect(restoreAfterJoinSteps(toMove).map(({ id }) => id)).toEqual([
    'restore-pve2-100',
    'restore-pve2-101',
    'start-pve2-101',
  ])
})

test('a guest returns to the pool of the same name, because permissions depend on it', async () => {
  const restoredInto = async (pool: string) => {
    const toMove = await look({ guests: [guest(100)], configs: {}, pool })
    const [restore] = restoreAfterJoinSteps(toMove)
    const warned = guestsToMoveChecks(toMove, 'pve2').filter(({ id }) => id === 'pool-100')
    return [restore?.act?.kind === 'pve' && restore.act.parameters['pool'], warned.map(({ says }) => says.params)]
  }
  expect(await restoredInto('team')).toEqual(['team', [{ name: 'guest100', pool: 'team' }]])
  expect(await restoredInto('other')).toEqual([undefined, [{ name: 'guest100', pool: 'other' }]])
})

test('directories of the node are listed, because backups leave them out', async () => {
  const configs = { 100: { rootfs: 'local:vm-100-disk-0,size=8G', mp1: '/srv/scans,mp=/scans' } }
  const checks = guestsToMoveChecks(await look({ guests: [guest(100, { kind: 'lxc' })], configs }), 'pve2')
  expect(checks.find(({ id }) => id === 'folders-100')).toMatchObject({
    level: 'warning',
    says: { params: { name: 'guest100', paths: '/srv/scans', node: 'pve2' } },
  })
})

test('a guest is shut down, backed up without pruning and removed on the joining node, and its restore is final', async () => {
  const toMove = await look({ guests: [guest(100)], configs: {}, taken: [100] })
  const at = { node: 'pve2' }
  const steps = backUpAndRemoveSteps(toMove, { node: 'pve2', at, known: nothingKnown, hasJoined: false })
  expect(steps).toMatchObject([
    { act: { at, path: '/nodes/pve2/qemu/100/status/shutdown' } },
    { act: { at, parameters: { vmid: 100, remove: '0', 'prune-backups': 'keep-all=1' } }, provenByTask: true },
    { act: { at, method: 'DELETE', path: '/nodes/pve2/qemu/100' }, undo: { untilDone: true } },
  ])
  expect(steps.filter((step) => step.optional || step.continuesAfterFailure || step.branch)).toEqual([])
  const [restore] = restoreAfterJoinSteps(toMove)
  expect(restore).toMatchObject({ act: { parameters: { vmid: 101 } }, undo: 'nothing-to-undo' })
  expect(restore).not.toHaveProperty('act.parameters.force')
  expect(restore).not.toHaveProperty('act.parameters.unique')
})
