import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { templateAgentOff as rule } from './template-agent-off.ts'

const linux = { ostype: 'l26', template: '1' }

test('reports a Linux template with cloud-init and without the agent', () => {
  expect(subjectsOf(rule, cloudInitVmInputs(linux, template))).toEqual(['guest/100'])
})

test('ignores VMs, and templates with the agent or without cloud-init', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ ostype: 'l26' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ...linux, agent: '1' }, template))).toEqual([])
  expect(subjectsOf(rule, vmInputs(linux, template))).toEqual([])
})
