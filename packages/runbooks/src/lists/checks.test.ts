import { testWarnings } from '../testing/step-tables.ts'
import { testChecks } from '../testing/tables.ts'

const pools = (...ids: string[]) => ({ 'GET /pools': ids.map((poolid) => ({ poolid })) })
const only = (poolid: string, ...members: object[]) => ({ input: { poolid }, 'GET /pools': [{ poolid, members }] })
const shared = (id: string) => ({ ...only(id), 'GET /access/acl': [{ path: `/pool/${id}`, ugid: 'mia@pve' }] })

testChecks('pool-create', { input: { poolid: 'lab/web' }, ...pools('lab', '2024') }, [
  ['its parent is missing', pools(), 'pool.no-parent'],
  ['its name starts with a digit', { input: { poolid: 'lab/1st' } }, 'pool.first-letter'],
  ['only its parent starts with a digit', { input: { poolid: '2024/web' } }, null],
])
testChecks('pool-remove', only('lab'), [
  ['it has a guest', only('lab', { vmid: 101 }), 'resource.in-use'],
  ['it has a storage', only('lab', { storage: 'nas' }), 'resource.in-use'],
  ['it has a nested pool', pools('lab', 'lab/web'), 'resource.in-use'],
  ['another name starts with its own', pools('lab', 'lab2'), null],
  ['a backup job selects it', { jobs: { nightly: { pool: 'lab' } } }, 'resource.in-use'],
])
testWarnings('pool-remove', only('lab'), [
  ['restore tests use it', only('steward-restore-tests'), 'pool.for-tests'],
  ['it has permissions', shared('lab'), 'pool.loses-access'],
  ['it is nested and has permissions', shared('lab/web'), 'pool.keeps-access'],
])
