import { haError, noGuest, noQuorum } from '../testing/rows.ts'
import { aclRows } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard } from '../testing/tables.ts'

const access: Situation = {
  input: { path: '/vms', lines: { 'mia@pve': 'PVEAuditor' } },
}

testChecks('access-put-back', access, [
  noQuorum,
  ['the user no longer exists', { 'GET /access/users': [] }, 'put-back.gone'],
  ['the role no longer exists', { 'GET /access/roles': [] }, 'put-back.gone'],
  [
    'the permission is back already',
    { 'GET /access/acl': aclRows({ '/vms': { 'mia@pve': 'PVEAuditor' } }) },
    'put-back.same',
  ],
])

const options = { type: 'vzdump', storage: 'nas', schedule: '02:30' }
const job: Situation = {
  input: { kind: 'job', id: 'nightly', lines: { script: '/root/hook' } },
  jobs: { nightly: options },
  'cluster.changesOf': [{ key: 'script', from: '/root/hook', to: null }],
}

testChecks('settings-put-back', job, [
  noQuorum,
  ['the job is gone', { jobs: {} }, 'put-back.gone'],
  ['the job never had this script', { input: { lines: { script: '/root/other' } } }, 'put-back.unrecorded'],
  ['the value was another option’s', { input: { lines: { tmpdir: '/root/hook' } } }, 'put-back.unrecorded'],
  ['the setting cannot be written', { input: { lines: { unknown: '1' } } }, 'put-back.left'],
  ['the storage takes no backups', { nas: { content: ['images'] } }, 'backup.no-content'],
])

testGuard('settings-put-back', 'write', job, [
  ['the job is edited', { jobs: { nightly: { ...options, schedule: '04:00' } } }, 'put-back.changed'],
  ['the job is removed', { jobs: {} }, 'put-back.changed'],
])

const ha: Situation = {
  input: { kind: 'ha', id: 'vm:101', lines: { group: 'main' } },
  'GET /cluster/ha/resources': [{ sid: 'vm:101', state: 'started' }],
  'cluster.haGroups': ['main'],
}
testChecks('settings-put-back', ha, [
  noGuest,
  haError,
  ['the group is gone', { 'cluster.haGroups': [] }, 'put-back.group-gone'],
])
