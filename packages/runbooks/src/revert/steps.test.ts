import { aclRows } from '../testing/samples.ts'
import { testPermissions, testWrite } from '../testing/writes.ts'
import { planIn, testChecks } from '../testing/tables.ts'
import { testSteps, testWarnings } from '../testing/step-tables.ts'
import type { Situation } from '../testing/situation.ts'
import { expect, test } from 'vitest'
import { grantsNodeAccess } from '../guest/config/revert-permissions.ts'

const acl = (lines: Record<string, string>): Situation => ({ 'GET /access/acl': aclRows({ '/vms': lines }) })
const access = (lines: object, current = {}): Situation => ({
  input: { path: '/vms', lines },
  ...acl(current),
})
const admin = 'PUT /access/acl path=/vms roles=PVEAdmin'
const onlyHere = 'PVEAdmin (propagate=0)'
for (const [holder, parameter] of [
  ['mia@pve', 'users=mia@pve'],
  ['mia@pve!ci', 'tokens=mia@pve!ci'],
  ['@family', 'groups=family'],
] as const) {
  const [grant, withdraw] = [`${admin} ${parameter} propagate=0`, `${admin} ${parameter} delete=1`]
  const notDone = { 'the role propagates': acl({ [holder]: 'PVEAdmin' }) }
  const granted = { [holder]: onlyHere }
  testWrite('access-put-back', `${holder} PVEAdmin`, access(granted), {
    sends: grant,
    done: acl(granted),
    notDone,
    undo: withdraw,
  })
  testWrite('access-put-back', `${holder} PVEAdmin`, access({ [holder]: null }, granted), {
    sends: withdraw,
    done: acl({}),
    notDone,
    undo: grant,
  })
}
testSteps('access-put-back', access({ '@family': null, 'mia@pve': 'PVEAuditor' }), [
  [
    'roles are granted and withdrawn',
    acl({ '@family': 'PVEAdmin', 'mia@pve': 'PVEAdmin', 'tom@pve': 'PVEAdmin' }),
    'mia@pve PVEAuditor @family PVEAdmin mia@pve PVEAdmin',
  ],
])
test.each([',', ';', ' '])('a holder with %j is refused, because PVE would read two', async (separator) => {
  await expect(
    planIn('access-put-back', access({ [`mia@pve!ci${separator}tom@pve!ci`]: 'PVEAdmin' })),
  ).rejects.toHaveProperty('issues')
})

const job = (nightly: Record<string, string> | null): Situation => ({ jobs: nightly ? { nightly } : {} })
const options = { type: 'vzdump', storage: 'nas', schedule: '02:30' }
const revertJob = (lines: object): Situation => ({
  input: { kind: 'job', id: 'nightly', lines },
  ...job(options),
  'cluster.changesOf': [],
})
const keepOne = { 'prune-backups': 'keep-last=1' }
testWrite('settings-put-back', 'write', revertJob(keepOne), {
  sends: 'PUT /cluster/backup/nightly prune-backups=keep-last=1',
  done: job({ ...options, ...keepOne }),
  undo: 'PUT /cluster/backup/nightly delete=prune-backups',
  laterEdit: job({ ...options, 'prune-backups': 'keep-last=9' }),
})
testWrite('settings-put-back', 'write', revertJob({ type: null, schedule: null }), {
  sends: 'DELETE /cluster/backup/nightly',
  done: job(null),
  undo: 'POST /cluster/backup id=nightly schedule=02:30 storage=nas',
})
testPermissions('settings-put-back', revertJob(keepOne), ['Sys.Modify /', 'Datastore.Allocate /storage/nas'])
testChecks('settings-put-back', revertJob(keepOne), [
  ['the job never had this directory', revertJob({ dumpdir: '/etc' }), 'put-back.unrecorded'],
])
testWarnings('settings-put-back', revertJob({ schedule: '04:00' }), [
  ['fewer backups are kept', revertJob(keepOne), 'put-back.keeps-less'],
  ['the setting has changed again', { input: { replaced: { schedule: '03:00' } } }, 'put-back.changed-since'],
])
test('reverting to a shorter retention counts as a loss of backups', async () => {
  expect((await planIn('settings-put-back', revertJob(keepOne))).plan.impact.data).toBe('old-backups')
})

const storage: Situation = {
  input: { kind: 'storage', id: 'vault', lines: { username: 'pve@pbs' } },
  'GET /storage': [{ storage: 'vault', type: 'pbs' }],
}
testChecks('settings-put-back', storage, [
  ['the storage would be removed with its key', { input: { lines: { type: null } } }, 'put-back.same'],
])
testWarnings('settings-put-back', storage, [
  ['other backups would show', { input: { lines: { namespace: 'old' } } }, 'put-back.location'],
])

test.each([{ dev0: '/dev/sdb' }, { mp0: '/etc,mp=/host' }])(
  '%j among other lines gives a container access to its node',
  (lines) => {
    expect(grantsNodeAccess({ before: {}, wanted: { cores: '2', ...lines } })).toBe(true)
  },
)
