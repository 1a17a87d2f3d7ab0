import { expect, test } from 'vitest'
import { createReadingStore } from '../../pve/readers/reading-store.ts'
import { createBackupCatalog } from './catalog.ts'
import { isOfFormerGuest, nextArchiveToOpen, type CurrentGuest } from './ownership.ts'

const config = (hostname: string, mac: number) =>
  JSON.stringify({ hostname, net0: `name=eth0,hwaddr=BC:24:11:00:00:0${mac}` })
const shop: CurrentGuest = { kind: 'lxc', name: 'shop', config: config('shop', 1), since: 500 }
const backup = (takenAt: number, notes = '', kind = 'lxc') => ({
  volid: `nas:backup/vzdump-${kind}-103-${takenAt}`,
  takenAt,
  notes,
})

test.each([
  ['is of the other type', true, backup(600, '', 'qemu'), null],
  ['is older than the guest', true, backup(400), null],
  ['is newer than the guest', false, backup(600), null],
  ['is older, but the guest was restored from it', false, backup(400), config('shop', 1)],
  ['is older, and only the name is the same', true, backup(400), config('shop', 2)],
  ['is older, and only the MAC address is the same', true, backup(400), config('dns', 1)],
  ['has another name and MAC address', true, backup(600), config('dns', 2)],
  ['is from before a rename', false, backup(600), config('store', 1)],
  ['is from before a new network card', false, backup(600), config('shop', 2)],
])('a backup that %s belongs to a former guest: %s', (_, expected, file, archived) => {
  expect(isOfFormerGuest(file, shop, new Map([[file.volid, archived]]))).toBe(expected)
})

test('no archive is opened if the oldest backup is newer than the guest and has its name', () => {
  expect(nextArchiveToOpen([backup(600, 'shop, nightly'), backup(700)], shop, new Map())).toBeNull()
})

test('archives are opened oldest first, up to the first one of the guest itself', () => {
  const backups = [backup(300, '', 'qemu'), backup(400, 'shop'), backup(600, 'shop-old'), backup(700), backup(800)]
  const archived = new Map<string, string>()
  const opened = [config('dns', 2), config('shop-old', 3), config('shop', 1), ''].map((found) => {
    const next = nextArchiveToOpen(backups, shop, archived)
    if (next) archived.set(next.volid, found)
    return next?.takenAt
  })
  expect(opened).toEqual([400, 600, 700, undefined])
})

test('a container without backups does not own the tasks from before its creation', () => {
  const catalog = createBackupCatalog(createReadingStore(), {})
  catalog.update({ guests: new Map([['101', { id: '101', kind: 'lxc', node: 'alder' } as never]]), tasks: new Map() })
  catalog.setContainerCreations('alder', new Map([[101, 5000]]))
  expect(catalog.ownSince(101)).toBe(5000)
})
