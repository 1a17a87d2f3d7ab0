import { testCalls } from '../testing/step-tables.ts'

const change = 'POST /nodes/alder/qemu/101/config memory=2048 digest'

testCalls('guest-config', { input: { vmid: 101, memory: 2048 } }, [
  ['no reboot is mentioned', {}, [change]],
  ['a reboot is declined', { input: { reboot: false } }, [change]],
  ['a reboot is requested', { input: { reboot: true } }, [change, 'POST /nodes/alder/qemu/101/status/reboot']],
])
