import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { guestUpdateStore } from '../tables/guest-updates.ts'
import { createTestDirectory } from '../testing/data.ts'
import { migrations } from './migrations.ts'

test('nothing that an earlier release has stored rolls a guest back unasked, except a choice for an application', async () => {
  const directory = createTestDirectory()
  const old = await openDatabase(
    directory,
    Object.fromEntries(Object.entries(migrations).filter(([name]) => name < '0035')),
  )
  const settings = { reboot: true, isCritical: false, backupStorage: 'nas' }
  for (const [vmid, rollBack] of [
    [101, true],
    [102, false],
  ] as const)
    await old
      .insertInto('guest_updates')
      .values({ cluster: 'c', vmid, guest_since: 0, settings: JSON.stringify({ ...settings, rollBack }) })
      .execute()
  const choices = [{ name: 'notes', onFailure: 'roll-back' }]
  const listing = { otherServices: [], projects: [{ name: 'notes', coverage: { others: [] } }] }
  await guestUpdateStore(old).saveHost({ cluster: 'c', vmid: 101, choices, listing } as never)
  await guestUpdateStore(old).saveHost({ cluster: 'c', vmid: 102, choices, listing: null } as never)
  await old.destroy()

  const database = await openDatabase(directory)
  onTestFinished(() => database.destroy())
  expect(await guestUpdateStore(database).guests()).toMatchObject([
    { vmid: 101, settings: { ...settings, rollBack: false }, rollbackWithdrawnAt: expect.any(Number) },
    { vmid: 102, settings: { ...settings, rollBack: false }, rollbackWithdrawnAt: null },
  ])
  expect(await guestUpdateStore(database).hosts()).toMatchObject([
    { choices, listing: { otherProcesses: null, projects: [{ coverage: { others: [{ kind: 'unknown' }] } }] } },
    { choices, listing: null },
  ])
})
