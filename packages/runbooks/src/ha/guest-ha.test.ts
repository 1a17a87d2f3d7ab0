import { stopped } from '../testing/samples.ts'
import { testCalls } from '../testing/step-tables.ts'

testCalls('guest-ha', { input: { vmid: 101, managed: true } }, [
  ['the guest runs', {}, ['POST /cluster/ha/resources sid=vm:101 state=started']],
  ['it is stopped', { guest: stopped }, ['POST /cluster/ha/resources sid=vm:101 state=stopped']],
])
