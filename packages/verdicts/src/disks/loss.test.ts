import { expect, test } from 'vitest'
import { diskLayoutOf } from './layout.ts'
import { forecastLoss, type GuestData } from './loss.ts'
import { usualNode } from './testing/node.ts'

const layout = diskLayoutOf(usualNode)
const web: GuestData = { vmid: 101, name: 'web', config: { scsi0: 'fast:vm-101-disk-0' }, backups: [] }
const [onNas, onSameDisk] = [
  { volid: 'nas:backup/a', takenAt: 10 },
  { volid: 'local:backup/b', takenAt: 20 },
]
const replica = { node: 'beech', takenAt: 15 }

test.each<[string, Partial<GuestData>, object]>([
  ['no backup', {}, { state: 'lost' }],
  [
    'its disks elsewhere',
    { config: { scsi0: 'tank:vm-101-disk-0', ide2: 'local:iso/a.iso,media=cdrom' } },
    { state: 'safe' },
  ],
  [
    'only its TPM there',
    { config: { scsi0: 'tank:vm-101-disk-0', tpmstate0: 'fast:vm-101-disk-1' } },
    { state: 'lost' },
  ],
  ['a backup on the same disk', { backups: [onSameDisk] }, { state: 'lost' }],
  ['an older backup elsewhere', { backups: [onSameDisk, onNas] }, { state: 'backup', takenAt: 10 }],
  ['a backup on another node', { backups: [{ ...onSameDisk, isOnOtherNode: true }] }, { state: 'backup', takenAt: 20 }],
  [
    'backups that leave its disk out',
    { backups: [onNas], config: { scsi0: 'fast:vm-101-disk-0,backup=0' } },
    { state: 'lost' },
  ],
  ['a newer replica', { backups: [onNas], replica }, { state: 'replica', takenAt: 15 }],
  ['a replica without its disk', { replica, config: { scsi0: 'fast:vm-101-disk-0,replicate=0' } }, { state: 'lost' }],
  ['unread backups', { backups: null }, { state: 'unknown' }],
  ['an unread backup storage', { mayHaveOtherBackups: true }, { state: 'unknown' }],
  ['an unread configuration', { config: null }, { state: 'unknown' }],
  ['an unknown storage', { config: { scsi0: 'gone:vm-101-disk-0' } }, { state: 'unknown' }],
])('a guest with %s', (_, more, expected) => {
  expect(forecastLoss(layout, ['A'], [{ ...web, ...more }]).guests).toMatchObject([expected])
})

test('a guest that survives still loses its bind mount and its backups', () => {
  const guest = {
    ...web,
    config: { rootfs: 'tank:subvol-101-disk-0', mp0: '/srv/photos,mp=/a' },
    backups: [onSameDisk],
  }
  expect(forecastLoss(layout, ['A'], [guest])).toMatchObject({
    node: 'lost',
    guests: [{ state: 'safe' }],
    files: [{ source: '/srv/photos', vmids: [101], survival: 'lost' }],
    backups: [{ vmid: 101, areAll: true }],
  })
})

test.each([
  [{}, 'lost'],
  [{ scsi1: 'tank:vm-102-disk-1' }, 'unknown'],
])('backups on a NAS that is a guest of the same disk, with %j, are %s', (more, state) => {
  const nas = { ...web, vmid: 102, config: { ...web.config, ...more }, serves: ['nas'] }
  expect(forecastLoss(layout, ['A'], [{ ...web, backups: [onNas] }, nas]).guests[0]?.state).toBe(state)
})

const twoDisks = (options: string) => ({ ...web.config, scsi1: `fast:vm-101-disk-1,${options}` })

test.each<[string, Partial<GuestData>, object]>([
  ['two safe backups', { backups: [onNas, { ...onNas, takenAt: 12 }] }, { state: 'backup', takenAt: 12 }],
  ['an older replica', { backups: [{ ...onNas, takenAt: 16 }], replica }, { state: 'backup' }],
  ['a replica of one of two lost disks', { replica, config: twoDisks('replicate=0') }, { state: 'lost' }],
  [
    'a backup that cannot be traced',
    { backups: [onSameDisk, { volid: 'gone:backup/a', takenAt: 5 }] },
    { state: 'unknown' },
  ],
  ['one lost and one untraced disk', { config: { ...web.config, scsi1: 'gone:vm-101-disk-1' } }, { state: 'lost' }],
  [
    'only its EFI disk there',
    { config: { scsi0: 'tank:vm-101-disk-0', efidisk0: 'fast:vm-101-disk-1' } },
    { state: 'lost' },
  ],
])('what is left of a guest with %s', (_, more, expected) => {
  expect(forecastLoss(layout, ['A'], [{ ...web, ...more }]).guests).toMatchObject([expected])
})

test.each<[string, Partial<GuestData>, string[]]>([
  ['a disk outside the backup', { config: twoDisks('backup=0') }, ['lost']],
  ['the same with a replica', { config: twoDisks('backup=0'), replica }, []],
  [
    'detached volumes',
    { config: { unused0: 'fast:vm-101-disk-1', unused1: 'tank:vm-101-disk-2', unused2: 'gone:vm-101-disk-3' } },
    ['lost', 'unknown'],
  ],
])('the files of %s', (_, more, survivals) => {
  expect(forecastLoss(layout, ['A'], [{ ...web, ...more }]).files.map(({ survival }) => survival)).toEqual(survivals)
})

test.each([{ backups: [onSameDisk, onNas] }, { backups: [onSameDisk], mayHaveOtherBackups: true }])(
  'not all backups are lost with %j',
  (more) => {
    expect(forecastLoss(layout, ['A'], [{ ...web, ...more }]).backups).toMatchObject([{ count: 1, areAll: false }])
  },
)

test.each([
  [null, 'unknown'],
  [{ ...web.config, hostpci0: '01:00' }, 'unknown'],
  [{ scsi0: 'tank:vm-101-disk-0' }, 'safe'],
])('a storage that a guest with %j serves is %s', (config, survival) => {
  expect(forecastLoss(layout, ['A'], [{ ...web, config, serves: ['nas'] }]).storages).toContainEqual({
    id: 'nas',
    survival,
  })
})
