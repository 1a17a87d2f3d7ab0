import { expect, test } from 'vitest'
import { guestRows } from '../testing/rows.ts'
import { file, stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testSteps } from '../testing/step-tables.ts'
import { planIn, plannedCalls, plannedStep, testChecks, testGuard, testUndoGuard, type Row } from '../testing/tables.ts'

const vm: Situation = {
  input: { vmid: 101 },
  guest: stopped,
  config: { ide2: 'fast:vm-101-cloudinit,media=cdrom', scsihw: 'virtio-scsi-single', agent: '0,type=isa' },
}
const custom = combine(vm, { input: { agent: true }, local: { content: ['snippets'] } })
const volid = 'local:snippets/steward-guest-agent.yaml'

testChecks('guest-cloudinit-custom', custom, [
  ...guestRows,
  ['there is no cloud-init drive', { config: { ide2: null } }, 'cloudinit.no-drive'],
  ['it has a Markdown fence', { input: { yaml: '```yaml\npackages: [git]\n```' } }, 'wanted.fence'],
  ['it has a no-break space', { input: { yaml: 'timezone:\u00A0UTC\npackages: [git]' } }, 'wanted.special-space'],
  ['the YAML is invalid', { input: { yaml: 'a: [' } }, 'snippet.syntax'],
  ['the storage holds no files', { input: { snippetStorage: 'fast' } }, 'snippet.no-storage'],
])

testSteps('guest-cloudinit-custom', custom, [
  ['the file is missing', {}, 'agent-snippet change'],
  ['the file is there', { files: [file(volid)] }, 'change'],
  [
    'every node that is online gets it',
    { input: { everyNode: true }, cedar: { online: false } },
    'agent-snippet snippet-beech change',
  ],
  [
    'its storage is shared',
    { input: { everyNode: true, snippetStorage: 'nas' } },
    'content-snippets agent-snippet change',
  ],
])

test.each([
  ['local disks', {}, { key: 'snippet.on-some', params: { storage: 'local', nodes: 'alder', others: 'beech, cedar' } }],
  [
    'shared disks',
    { fast: { shared: true } },
    { key: 'snippet.on-all', params: { storage: 'nas', nodes: 'alder, beech, cedar' } },
  ],
  ['no SSH access', {}, { key: 'snippet.agent-manual', params: { node: 'alder' } }],
  ['own user data', { input: { yaml: 'users: [default]', yamlAs: 'user' } }, { key: 'snippet.replaces' }],
])('with %s, the plan says what follows', async (_, change, says) => {
  const { plan } = await planIn('guest-cloudinit-custom', combine(custom, change))
  expect(plan.checks.map((check) => check.says)).toContainEqual(expect.objectContaining(says))
})

test.each([
  [true, `cicustom=network=nas:snippets/n.yaml,vendor=${volid} agent=1,type=isa`],
  [false, 'cicustom=network=nas:snippets/n.yaml'],
])('only the file that Steward has written is replaced (agent: %s)', async (agent, sent) => {
  const config = { cicustom: 'network=nas:snippets/n.yaml,user=nas:snippets/steward-settings-1.yaml' }
  expect(await plannedCalls('guest-cloudinit-custom', combine(custom, { input: { agent }, config }))).toEqual([
    `POST /nodes/alder/qemu/101/config ${sent} digest`,
  ])
})

const runs: Row = ['the VM runs', { guest: { status: 'running' } }, 'snippet.move-runs']
const diskAt = (slot: string): Row => [
  'a disk has the slot',
  { config: { [slot]: 'fast:vm-101-disk-5' } },
  'config.changed',
]

testChecks('guest-cloudinit-move', vm, [
  ...guestRows,
  runs,
  ['no drive is on IDE', { config: { ide2: null } }, 'fix.nothing'],
  ['it is protected', { config: { protection: '1' } }, 'snippet.move-protected'],
])
testGuard('guest-cloudinit-move', 'drive-remove', vm, [runs, diskAt('ide2')])
testGuard('guest-cloudinit-move', 'drive-add', vm, [diskAt('scsi1')])
testUndoGuard('guest-cloudinit-move', 'drive-add', vm, [runs, diskAt('scsi1')])

const clone = combine(vm, { input: { name: 'web' }, config: { agent: '1', cicustom: `vendor=${volid}` } })

test.each([
  ['only installs the agent', {}, true],
  ['has more settings', { config: { cicustom: 'vendor=local:snippets/steward-guest-agent-1a.yaml' } }, false],
  ['is still needed for the first start', { input: { start: false } }, false],
])('a local file that %s is detached from clones, or kept', async (_, change, isDetached) => {
  const reported = { input: { fix: true }, 'safety.forecast': () => [{ rule: 'cloud-init-snippet-local', params: {} }] }
  const { book, input, plan } = await planIn('guest-clones', combine(clone, reported, change))
  expect('detachAgentFile' in (book.batch?.(input, plan.readings).runs[0]?.input ?? {})).toBe(isDetached)
})

test('the file is only detached once the agent answers', async () => {
  const step = await plannedStep(
    'guest-clone',
    'detach',
    combine(clone, { input: { newid: 102, detachAgentFile: true } }),
  )
  expect(await step.isNeeded?.(readerFor({ ...clone, 'guest.addresses': null }))).toBe(false)
  expect(await step.isNeeded?.(readerFor({ ...clone, 'guest.addresses': ['192.0.2.9'] }))).toBe(true)
})

test.each([true, false])(
  'the loss of the agent’s file is only named if the new file lacks the agent (%s)',
  async (agent) => {
    const change = { input: { agent, packages: 'git' }, config: { cicustom: `vendor=${volid}` } }
    const { plan } = await planIn('guest-cloudinit-custom', combine(custom, change))
    expect(plan.checks.some(({ id }) => id === 'dropped')).toBe(!agent)
  },
)
