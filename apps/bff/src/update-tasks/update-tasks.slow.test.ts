import { join } from 'node:path'
import { emptyBridgePath } from '@steward/runbooks'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test } from 'vitest'
import { callAsRoot, eventually, passTime } from '../testing/steward.ts'
import { cluster, openWorld, params } from '../changes/runs/testing/world.ts'
import { readSchedule, saveHourly } from '../changes/schedules/testing.ts'

test('one problem covers what an earlier release has set up, and one request completes the tokens', async () => {
  const world = await openWorld('home-lab', 20, ['--pve', '8.4'])
  onTestFinished(() => world.end())
  const put = (path: string, args = {}) => callAsRoot(world.simulator, { method: 'PUT', path, args })
  const kinds = async () => (await world.root.call('readUpdateTasks', { params })).tasks.map(({ kind }) => kind)
  const problem = async () =>
    (await world.root.call('listFindings', { params })).rows.find(
      ({ rule, state }) => rule === 'steward-update-unfinished' && state === 'open',
    )
  async function restart(sql = '') {
    await world.restart(undefined, async () => new SQLite(join(world.steward.dataDir, 'steward.db')).exec(sql).close())
    await world.root.signIn(cluster)
  }
  const schedule = await saveHourly(world, { kind: 'reboot', guests: { vmids: [101] } })
  const { token } = await world.root.call('planRestoreTestToken', { params })
  await world.root.call('createRestoreTestToken', { params })
  expect(await kinds()).toEqual([])

  await put('/access/acl', { path: '/storage', tokens: schedule.plan.token?.token, roles: 'PVEAuditor', delete: 1 })
  await put('/access/acl', { path: emptyBridgePath, tokens: token, roles: 'PVESDNUser', delete: 1 })
  await restart("update schedules set recurring = json_remove(recurring, '$.grants[1]', '$.ungrantedPaths')")
  const { id } = await eventually(problem, 'the problem', { withinSec: 120 })
  await restart()
  for (let second = 0; second < 8; second += 1) {
    await passTime(world, 1)
    expect(await problem(), 'after a restart').toMatchObject({ id })
  }

  await world.root.call('makeReader', { params, body: { username: 'root', realm: 'pam', password: 'steward-demo' } })
  await put('/access/roles/StewardReader', {
    privs: 'VM.Audit,Sys.Audit,Datastore.Audit,Pool.Audit,SDN.Audit,Mapping.Audit',
  })
  expect(await kinds()).toEqual(['reading-token', 'restore-test-token', 'schedules'])

  const { tasks, results } = await world.root.call('finishUpdate', { params })
  expect(results.map(({ outcome }) => outcome)).toEqual(['done', 'done', 'done'])
  expect(tasks).toEqual([])
  expect((await readSchedule(world, schedule.id)).next?.at).toBe(schedule.next?.at)
  expect((await world.root.call('finishUpdate', { params })).results).toEqual([])
  await eventually(async () => !(await problem()), 'the end of the problem', { withinSec: 120 })
})
