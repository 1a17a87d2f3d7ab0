import { expect, test } from 'vitest'
import { password, stopped } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { testSteps, testVerify, testWarnings } from '../../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard } from '../../testing/tables.ts'

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9'
const account = (user: string, uid: number) => `${user}:x:${uid}:${uid}::/home/${user}:/bin/sh\n`
const inside = (people: string[], keys = ''): Situation => ({
  'guest.fileInside': (_, file) => ({
    text: file === '/etc/passwd' ? account('root', 0) + people.map((user) => account(user, 1000)).join('') : keys,
  }),
})
const listed = (change = {}): Situation => ({
  'GET /nodes/{node}/lxc': [{ vmid: 102, name: 'mail', status: 'running', ...change }],
})
const both = combine(inside(['lena']), listed(), {
  input: { vmids: [101, 102], keys: [`${key} laptop`] },
  other: { kind: 'lxc' },
  'guest.agentRuns': true,
})

testChecks('guests-ssh-key', both, [
  ['one guest is off', { guest: stopped }, null],
  ['all are off', { guest: stopped, other: stopped }, 'ssh-key.none'],
])
testWarnings('guests-ssh-key', both, [
  ['a guest is gone', { guest: null }, 'ssh-key.left-unreadable'],
  ['it is a template', { guest: { template: true } }, 'ssh-key.left-template'],
  ['it is paused', { guest: { qmp: 'paused' } }, 'ssh-key.left-off'],
  ['its agent is silent', { 'guest.agentRuns': null }, 'ssh-key.left-no-agent'],
  ['its agent runs no commands', { 'guest.agentRuns': false }, 'ssh-key.left-no-commands'],
  ['it runs Windows', { 'guest.fileInside': { text: null } }, 'ssh-key.left-system'],
  ['it has two users', inside(['lena', 'mia']), 'ssh-key.left-no-user'],
  ['it lacks the chosen user', { input: { user: 'mia' } }, 'ssh-key.left-no-user'],
  ['the agent is forbidden', { may: (path) => path !== '/vms/101' }, 'ssh-key.left-forbidden'],
  ['the node is forbidden', { may: (path) => path !== '/nodes/alder' }, 'ssh-key.left-no-shell'],
])
testSteps('guests-ssh-key', both, [
  ['there is a VM and a container', {}, 'vm-101 containers-alder'],
  ['two containers share a node', { guest: { kind: 'lxc' } }, 'containers-alder'],
])
testVerify('guests-ssh-key', 'vm-101', both, [
  ['the key is there under another comment', inside(['lena'], `${key} old\n`), 'succeeds'],
  ['it is commented out', inside(['lena'], `# ${key} laptop\n`), 'fails'],
])
testGuard('guests-ssh-key', 'vm-101', both, [['another VM has the VMID', { guest: { name: 'new' } }, 'ssh-key.gone']])
testGuard('guests-ssh-key', 'containers-alder', combine(both, { input: { vmids: [102] } }), [
  ['another container has the VMID', listed({ name: 'new' }), 'ssh-key.gone'],
  ['it has stopped', listed({ status: 'stopped' }), 'ssh-key.gone'],
])

test.each([
  ['lena', {}],
  ['root', inside([])],
  ['root', inside(['$(id)'])],
  ['mia', { ...inside(['lena', 'mia']), config: { ciuser: 'mia' } }],
])('the key of a VM is for %s (%#)', async (user, change) => {
  expect((await plannedStep('guests-ssh-key', 'vm-101', combine(both, change))).title.params).toMatchObject({ user })
})

const clones: Situation = {
  input: { vmid: 101, name: 'web', count: 2, keys: [key] },
  guest: { ...stopped, kind: 'lxc', template: true },
  'cluster.freeVmids': [102, 103],
}
testChecks('guest-clones', clones, [
  ['a container is to get a user', { input: { user: 'lena' } }, 'clone.container-account'],
  ['it is to get a password', { input: { password } }, 'clone.container-account'],
  ['it is to get a key without a start', { input: { start: false } }, 'clone.keys-need-start'],
])
testWarnings('guest-clones', clones, [
  ['containers keep the host keys', { input: { keepHostKeys: true } }, 'clone.host-keys-kept'],
])

test.for([
  [{ keys: [] }, /^(?!.*authorized_keys).*ssh-keygen/],
  [{ keepHostKeys: true }, /^(?!.*ssh-keygen).*authorized_keys/],
] as const)('container clones get new host keys unless they are to keep them: %o', async ([wanted, commands]) => {
  const { book, input, plan } = await planIn('guest-clones', { ...clones, input: { ...clones.input, ...wanted } })
  const child = { ...listed(), input: { ...book.batch?.(input, plan.readings).runs.at(-1)?.input } }
  expect(JSON.stringify((await plannedStep('container-clone-keys', 'containers-alder', child)).act)).toMatch(commands)
})

const oneClone: Situation = { input: { vmid: 101, newid: 102, name: 'web-1', start: true }, guest: clones.guest ?? {} }
testChecks('guest-clone', oneClone, [
  ['a container stays off with the host keys of its source', { input: { start: false } }, 'clone.keys-need-start'],
  ['it is to keep them', { input: { start: false, keepHostKeys: true } }, null],
])

test('a single clone of a container gets new host keys too', async () => {
  expect(JSON.stringify((await plannedStep('guest-clone', 'containers-alder', oneClone)).act)).toContain('ssh-keygen')
})

test('container clones get their keys in one later run, and not as a setting', async () => {
  const { book, input, plan } = await planIn('guest-clones', clones)
  const runs = book.batch?.(input, plan.readings).runs
  expect(runs).toMatchObject([
    { stage: 0, input: { keepHostKeys: true } },
    { stage: 0 },
    { stage: 1, input: { guests: [{ vmid: 102 }, { vmid: 103 }] } },
  ])
  expect(JSON.stringify(runs)).not.toContain('sshkeys')
})

test('only clones get new host keys, and only those that exist', async () => {
  const guests = [
    { vmid: 102, name: 'mail' },
    { vmid: 103, name: 'failed' },
  ]
  const ofClones = await plannedStep('container-clone-keys', 'containers-alder', {
    ...listed(),
    input: { node: 'alder', guests, keys: [key] },
  })
  expect(JSON.stringify(ofClones.act)).toMatch(/' 102 \| xargs.*ssh-keygen/)
  expect(JSON.stringify((await plannedStep('guests-ssh-key', 'containers-alder', both)).act)).not.toContain(
    'ssh-keygen',
  )
})
