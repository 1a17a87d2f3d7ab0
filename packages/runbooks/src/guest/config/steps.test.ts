import { stopped } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testSkipping, testSteps, testWarnings } from '../../testing/step-tables.ts'

const request: Situation = { input: { vmid: 101 } }

testSteps('guest-agent', request, [
  ['the device is missing', {}, 'change shutdown start inside'],
  ['the device exists', { config: { agent: '1' } }, 'change inside'],
  ['the guest is stopped', { guest: stopped }, 'change start inside'],
])

testSkipping('guest-agent', 'shutdown', request, [
  ['the agent is still missing', {}, 'runs'],
  ['it answers', { 'guest.agent': 'answers' }, 'is skipped'],
])

testWarnings('guest-agent', { ...request, guest: stopped }, [
  ['the guest has to restart', { guest: { status: 'running' } }, 'agent.restart'],
])
