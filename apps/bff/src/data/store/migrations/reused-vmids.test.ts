import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { settingsBefore, type VersionSettings } from '@steward/contracts'
import { expect, onTestFinished, test } from 'vitest'
import { changesBetween } from '../../../history/versions/settings.ts'
import { openDatabase } from '../database.ts'
import { versionStore } from '../tables/versions.ts'
import { migrations } from './migrations.ts'

const object = { cluster: 'home', kind: 'guest', subject: '200' } as const
const container = (hostname: string, mac: string, memory = '512') => ({
  hostname,
  memory,
  rootfs: 'local:200/vm-200-disk-0.raw,size=4G',
  net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:${mac}`,
})

/** Stores the settings as versions of one guest, 100 s apart, in the old format, and then migrates the database. */
async function updated(first: VersionSettings, ...later: VersionSettings[]) {
  const directory = mkdtempSync(join(tmpdir(), 'steward-vmids-'))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 17)))
  const formerId = await versionStore(old).begin(object, first, 100)
  for (const [index, settings] of later.entries()) {
    const [at, changes] = [200 + index * 100, changesBetween(later[index - 1] ?? first, settings)]
    await versionStore(old).add(formerId, settings, { at, after: at - 10, by: null, changes })
  }
  await old.destroy()
  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true, force: true })
  })
  const store = versionStore(database)
  const kept = await store.find(object)
  if (!kept) throw new Error('the guest is gone')
  return { store, formerId, guest: { ...kept, versions: await store.versions(kept.id) } }
}

test('a container that took the VMID of a removed one no longer has its versions', async () => {
  const { store, formerId, guest } = await updated(
    container('dns', '01'),
    container('dns', '01', '256'),
    container('wiki', '02'),
    container('wiki', '02', '1024'),
  )
  expect(guest).toMatchObject({ since: 300, readAt: 400, settings: container('wiki', '02', '1024') })
  expect(guest.versions).toMatchObject([{ at: 400, changes: [{ key: 'memory', from: '512', to: '1024' }] }])
  expect(settingsBefore(guest, guest.versions[0]?.id ?? 0)).toEqual(container('wiki', '02'))
  expect(await store.latest('home', [{ kind: 'guest' }], { before: undefined, limit: 10 })).toMatchObject([{ at: 400 }])
  expect(await store.versions(formerId)).toMatchObject([{ at: 200, changes: [{ key: 'memory', to: '256' }] }])
})

test('of several guests under one VMID only the last one counts, also after a VM', async () => {
  const vm = { name: 'wiki', memory: '2048', net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0' }
  const { guest } = await updated(container('dns', '01'), vm, container('wiki', '02'))
  expect(guest).toMatchObject({ since: 300, settings: container('wiki', '02'), versions: [] })
})

test('a container that got a new name, and later a new MAC address, keeps all its versions', async () => {
  const { guest, formerId } = await updated(
    container('dns', '01'),
    container('pihole', '01'),
    container('pihole', '02'),
  )
  expect(guest).toMatchObject({ id: formerId, since: 100, versions: [{ at: 300 }, { at: 200 }] })
})

test('a container that was read during its restore keeps its versions, without the empty one', async () => {
  const [first, second] = [container('dns', '01'), container('dns', '01', '256')]
  const same = (await updated(first, second, {}, second)).guest
  expect(same).toMatchObject({ since: 100, versions: [{ at: 200 }] })
  const older = (await updated(first, second, {}, first)).guest
  expect(older.versions).toMatchObject([
    { after: 290, at: 400, changes: [{ key: 'memory', from: '256', to: '512' }] },
    { at: 200 },
  ])
})

test('a VM that was read while it was cloned begins when it is complete', async () => {
  const vm = (name: string, end: string) => ({ name, smbios1: `uuid=00000000-0000-4000-8000-00000000000${end}` })
  const cloning = { description: 'qmclone temporary file' }
  const { guest } = await updated(vm('a', '1'), cloning, vm('b', '2'))
  expect(guest).toMatchObject({ since: 300, settings: vm('b', '2'), versions: [] })
  expect((await updated(cloning, vm('b', '2'))).guest).toMatchObject({ since: 200, versions: [] })
})
