import { managed, stopped, task } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testCalls, testFailureHandling, testVerify } from '../../testing/step-tables.ts'

const status = 'POST /nodes/alder/qemu/101/status'
const power = (action: string): Situation => ({ input: { vmid: 101, action } })

testCalls('guest-power', {}, [
  ['it reboots', power('reboot'), [`${status}/reboot`]],
  ['it pauses', power('pause'), [`${status}/suspend`]],
  ['it hibernates', power('hibernate'), [`${status}/suspend todisk=1`]],
])

testFailureHandling('guest-power', {}, [
  ['it reboots', power('reboot'), { reboot: 'neverRepeat' }],
  ['it resets', power('reset'), { reset: 'neverRepeat' }],
  ['it shuts down', power('shutdown'), {}],
])

testVerify('guest-power', 'shutdown', power('shutdown'), [
  ['the guest is off', { guest: stopped }, 'succeeds'],
  ['it runs', {}, 'fails'],
  ['it is paused', { guest: { qmp: 'paused' } }, 'fails'],
  ['it is gone', { guest: null }, 'fails'],
])

const [shutdown, reboot] = [task('qmshutdown'), task('qmreboot')]
const overrule = `${status}/stop overrule-shutdown=1`

testCalls('guest-rescue', { input: { vmid: 101, after: 'off' }, tasks: [shutdown] }, [
  ['the guest is to stay off', {}, [overrule]],
  ['it is to start again', { input: { after: 'start' } }, [overrule, `${status}/start`]],
  ['HA manages it', { guest: managed('started') }, [`DELETE /nodes/alder/tasks/${shutdown.upid}`, `${status}/stop`]],
  [
    'its reboot hangs while another guest shuts down',
    { tasks: [{ ...shutdown, id: '102' }, reboot] },
    [`DELETE /nodes/alder/tasks/${reboot.upid}`, `${status}/stop`],
  ],
])
