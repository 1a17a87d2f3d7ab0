import { planIn, plannedStep } from '../testing/tables.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { assert, expect, test } from 'vitest'
import { file } from '../testing/samples.ts'
import { testFailureHandling, testSkipping, testUndo } from '../testing/step-tables.ts'

const iso = 'local:iso/debian.iso'
const vm: Situation = {
  input: {
    node: 'alder',
    source: 'local',
    storage: 'fast',
    name: 'new',
    newid: 102,
    gib: 8,
    bridge: 'vmbr0',
    from: 'iso',
    iso,
    cores: 1,
    memory: 2048,
  },
  files: [file(iso)],
  outputs: { vmid: 102 },
}

testFailureHandling('vm-create', vm, [
  ['the guest is started', { input: { start: true } }, { create: 'undo untilDone' }],
])

testUndo('vm-create', 'create', vm, [
  ['the guest is incomplete', { other: { lock: 'create' } }, 'is undone'],
  ['another guest has the VMID', { other: {} }, 'is left alone'],
  ['another node is creating that VMID', { other: { lock: 'create', node: 'beech' } }, 'is left alone'],
  [
    'a guest has the name but other notes',
    { other: { name: 'new' }, config: { name: 'new', description: 'theirs' } },
    'is left alone',
  ],
])

testSkipping('vm-create', 'create', vm, [
  ['another guest has the VMID', { other: {} }, 'runs'],
  ['somebody else is creating that VMID', { other: { lock: 'create' } }, 'runs'],
])

test('a guest that the run has created is not created again', async () => {
  const step = await plannedStep('vm-create', 'create', vm)
  const description = step.act?.kind === 'pve' && step.act.parameters['description']
  assert(typeof description === 'string')
  expect(await step.isAlreadyDone?.(readerFor({ other: { name: 'new' }, config: { name: 'new', description } }))).toBe(
    true,
  )
})

test.each([
  [true, '1'],
  [undefined, undefined],
])('Windows with agent=%s gets the option %s, and no warning', async (agent, option) => {
  const windows = combine(vm, { input: { system: 'windows', agent } })
  const { act } = await plannedStep('vm-create', 'create', windows)
  expect(act?.kind === 'pve' && act.parameters['agent']).toBe(option)
  expect((await planIn('vm-create', windows)).plan.checks.filter(({ level }) => level !== 'ok')).toEqual([])
})
