import { expect, onTestFinished, test } from 'vitest'
import { eventually, guestsOf } from '../../testing/steward.ts'
import { cluster, openWorld, params } from '../../changes/runs/testing/world.ts'

test('an archive that a restore test found damaged counts as damaged in plans and lists, also after a restart', async () => {
  const world = await openWorld('healthy')
  onTestFinished(() => world.end())
  await world.simulator.event('backup-jobs-remove', {})
  await world.simulator.event('backups-damage', { vmid: 101 })
  await world.root.call('createRestoreTestToken', { params })
  const listed = async () => (await world.root.call('listBackups', { params: { cluster, vmid: '101' } })).rows
  const checksOf = async (runbook: string, input: object) =>
    (await world.plan(runbook, input)).checks.map(({ level, says }) => `${level} ${says.key}`)
  const [newest, older] = await listed()
  const restore = { vmid: 101, archive: newest?.volid, from: newest?.node, over: true }
  expect((await world.plan('guest-restore', restore)).blocked).toBe(false)

  await eventually(async () => !(await world.plan('restore-test', { vmid: 101 })).blocked, 'running backups to end')
  await world.run('restore-test', { vmid: 101 })
  await eventually(async () => (await listed())[0]?.failedRestoreTest, 'the verdict')

  expect(await checksOf('guest-restore', restore)).toContain('block safety.damaged-replaces')
  expect(await checksOf('guest-restore', { ...restore, over: false })).toContain('warning safety.damaged')
  expect((await world.plan('guest-restore', { ...restore, archive: older?.volid })).blocked).toBe(false)
  const prune = { node: 'ash', storage: 'nas', vmids: [101], 'keep-last': 1, 'keep-daily': 0, 'keep-weekly': 0 }
  expect(await checksOf('backup-prune', prune)).toContain('block prune.only-damaged')
  const history = await world.root.call('readBackupHistory', { params, query: { fresh: '1' } })
  const marked = history.guests.flatMap(({ backups }) => backups).filter((backup) => backup.failedRestoreTest)
  expect(marked).toMatchObject([{ volid: newest?.volid }])
  await eventually(
    async () =>
      (await guestsOf(world.root, cluster)).find(({ vmid }) => vmid === 101)?.lastBackup?.at === older?.takenAt,
    'the older backup in the row of the guest',
  )
  expect(history.guests.find(({ vmid }) => vmid === 101)?.failures).toMatchObject([{ cause: 'damaged' }])

  await world.restart()
  await world.root.signIn(cluster)
  await eventually(async () => (await listed()).length > 0, 'the storages')
  expect(await checksOf('guest-restore', restore)).toContain('block safety.damaged-replaces')
})
