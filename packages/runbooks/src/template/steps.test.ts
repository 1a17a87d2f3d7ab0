import { expect, test } from 'vitest'
import { stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testFailureHandling, testSkipping, testSteps, testUndo, testVerify } from '../testing/step-tables.ts'
import { plannedCalls, plannedSteps } from '../testing/tables.ts'

const description = 'Steward is making a template from VM 101.'
const copy: Situation = {
  input: { vmid: 101, name: 'base', newid: 102 },
  outputs: { vmid: 102 },
  config: { agent: '1' },
  'guest.agent': 'answers',
  'guest.agentRuns': true,
}
const itself: Situation = { input: { way: 'itself' } }
const trial: Situation = {
  input: { vmid: 101, newid: 102 },
  guest: { ...stopped, template: true },
  outputs: { vmid: 102 },
}

testSteps('template-from-guest', copy, [
  ['the original runs', {}, 'allocate clone unplug start agent clean shutdown plug convert notes'],
  [
    'it is stopped and protected',
    { guest: stopped, config: { protection: '1' } },
    'allocate clone unprotect start agent clean shutdown convert notes',
  ],
  [
    'a protected guest itself is converted',
    { ...itself, config: { protection: '1' } },
    'agent clean shutdown convert notes',
  ],
  ['the user cleans it', { input: { way: 'itself', inside: 'hand' } }, 'inside convert notes'],
  ['it runs Windows', { ...itself, config: { ostype: 'win11' } }, 'inside convert notes'],
])

test.each([
  ['template-from-guest', copy],
  ['template-test', trial],
] as const)('%s and its undos write only to the clone', async (id, situation) => {
  const steps = await plannedSteps(id, combine(situation, { config: { protection: '1' } }))
  const acts = steps.flatMap(({ act, undo }) => [
    act,
    typeof undo === 'object' && 'act' in undo ? undo.act(null) : null,
  ])
  const paths = acts.flatMap((act) => (act?.kind === 'pve' ? [JSON.stringify(act.path)] : []))
  expect(paths.filter((path) => !path.includes('allocate'))).toEqual(['"/nodes/alder/qemu/101/clone"'])
})

test('the copy of a running guest is full, starts without network, and is shut down cleanly', async () => {
  expect(await plannedCalls('template-from-guest', copy)).toEqual(
    expect.arrayContaining([
      `POST /nodes/alder/qemu/101/clone newid=<vmid> name=base full=1 description=${description}`,
      'PUT /nodes/alder/qemu/<vmid>/config net0=virtio,bridge=vmbr0,link_down=1',
      'POST /nodes/alder/qemu/<vmid>/status/shutdown',
    ]),
  )
})

testFailureHandling('template-from-guest', copy, [
  ['a copy is converted', {}, { clone: 'undo harmless untilDone', start: 'undo harmless' }],
  ['the guest itself is converted', { ...itself, guest: stopped }, {}],
])

testSkipping('template-from-guest', 'notes', combine(copy, itself, { config: { description: 'old' } }), [
  ['the notes are unchanged', {}, 'runs'],
  ['the notes are edited', { config: { description: 'new' } }, 'is skipped'],
])

testSkipping('template-from-guest', 'clone', copy, [
  ['the copy exists', { other: { name: 'base' }, config: { description } }, 'is skipped'],
  ['another guest has the VMID', { other: {} }, 'runs'],
])

for (const [id, situation, name] of [
  ['template-from-guest', copy, 'base'],
  ['template-test', trial, 'web-test'],
] as const) {
  testVerify(id, 'clone', situation, [
    ['the clone exists', { other: { name }, config: { description } }, 'succeeds'],
    ['it is incomplete', { other: { name, lock: 'clone' } }, 'fails'],
    ['another guest has the VMID', { other: {} }, 'fails'],
  ])
  testUndo(id, 'clone', situation, [
    ['the clone exists', { other: { name }, config: { description } }, 'is undone'],
    ['another guest has the VMID', { other: {} }, 'is left alone'],
  ])
}

for (const step of ['stop', 'remove'])
  testSkipping('template-test', step, trial, [
    ['the clone runs', { other: { name: 'web-test' } }, 'runs'],
    ['another guest has the VMID', { other: {} }, 'is skipped'],
  ])

testVerify('template-from-guest', 'clean', copy, [
  ['the identity is gone', { 'guest.fileInside': { text: null } }, 'succeeds'],
  ['a key remains', { 'guest.fileInside': { text: 'key' } }, 'fails'],
  ['the agent is silent', { 'guest.fileInside': null }, 'fails'],
])
