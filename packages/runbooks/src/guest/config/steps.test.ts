import { expect, test } from 'vitest'
import { stopped } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testSkipping, testSteps, testWarnings } from '../../testing/step-tables.ts'
import { planIn } from '../../testing/tables.ts'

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

const cloudInit = { ide2: 'fast:vm-101-cloudinit,media=cdrom' }

test.each([
  ['vendor', false],
  ['user', true],
])('a custom %s file replaces settings: %s', async (part, warns) => {
  const { plan } = await planIn('guest-cloudinit-settings', {
    input: { vmid: 101, ip: '192.0.2.50/24' },
    config: { ...cloudInit, cicustom: `${part}=local:snippets/a.yml` },
  })
  expect(plan.checks.some(({ id }) => id === 'custom')).toBe(warns)
})

test.each([
  [{}, 'ok'],
  [cloudInit, 'warning'],
])('a rename only warns of new host keys: %j', async (config, level) => {
  const { plan } = await planIn('guest-config', { input: { vmid: 101, name: 'graphs' }, config })
  expect(plan.checks.find(({ id }) => id === 'hostname')?.level).toBe(level)
})
