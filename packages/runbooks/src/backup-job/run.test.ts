import type { Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'

const job = (options: object): Situation => ({
  jobs: { nightly: { storage: 'nas', mode: 'snapshot', schedule: '02:30', ...options } },
})
const run: Situation = { input: { id: 'nightly' }, other: {}, ...job({ vmid: '101' }) }
const call = 'POST /nodes/alder/vzdump vmid=101 mode=snapshot'

testCalls('backup-job-run', run, [
  ['one guest is selected', {}, [`${call} storage=nas`]],
  ['the other is excluded', job({ all: '1', exclude: '102' }), [`${call} storage=nas`]],
  [
    'the job is for one node',
    { ...job({ all: '1', node: 'alder' }), other: { node: 'beech' } },
    [`${call} storage=nas`],
  ],
  ['the job would kill a running backup', job({ vmid: '101', stop: '1' }), [`${call} storage=nas`]],
  ['the job prunes nothing', job({ vmid: '101', remove: '0' }), [`${call} remove=0 storage=nas`]],
  [
    'it has its own retention',
    job({ vmid: '101', 'prune-backups': 'keep-last=9' }),
    [`${call} prune-backups=keep-last=9 storage=nas`],
  ],
])

testWarnings('backup-job-run', run, [['it stops guests', job({ vmid: '101', mode: 'stop' }), 'job.stops-guests']])
