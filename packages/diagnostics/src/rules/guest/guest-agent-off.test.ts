import { expect, test } from 'vitest'
import { containerInputs, malformedValues, stopped, template, vmInputs } from '../../testing/guests.ts'
import { keyedTestReadings, config, findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { guestAgentOff as rule } from './guest-agent-off.ts'

test('accepts an enabled agent, in both spellings', () => {
  for (const agent of ['1', 'enabled=1', '1,fstrim_cloned_disks=1'])
    expect(subjectsOf(rule, vmInputs({ ostype: 'l26', agent }))).toEqual([])
})

test('reports a disabled or missing setting, on Linux and Windows', () => {
  expect(findingsOf(rule, vmInputs({ ostype: 'l26' }))).toMatchObject([
    { severity: 'notice', subject: { kind: 'guest', id: '100' }, params: { guest: '100' } },
  ])
  expect(subjectsOf(rule, vmInputs({ ostype: 'win11', agent: '0' }))).toHaveLength(1)
})

test('ignores templates, containers, guests that are off, and systems without an agent', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26' }, template))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ ostype: 'debian' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26' }, stopped))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26' }, { unknown: 'node-offline' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ostype: 'other' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
})

test('ignores a pending setting', () => {
  const waiting = keyedTestReadings({ 100: config({ ostype: 'l26' }, [{ key: 'agent', pending: '1' }]) })
  expect(subjectsOf(rule, { ...vmInputs({}), guestConfigs: waiting })).toEqual([])
})

test('treats a malformed agent as off, and ignores a malformed ostype', () => {
  for (const agent of malformedValues) expect(subjectsOf(rule, vmInputs({ ostype: 'l26', agent }))).toHaveLength(1)
  for (const ostype of malformedValues) expect(subjectsOf(rule, vmInputs({ ostype }))).toEqual([])
})
