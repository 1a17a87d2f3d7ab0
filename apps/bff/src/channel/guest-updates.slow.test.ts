import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { commandOutputBytes } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { fakeNode, sampleCommands, type FakeNode } from './testing/node.ts'
import { applicationScript, guestScript } from './guest-scripts.ts'

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

const count = { name: 'guest-updates-count', vmid: 108 } as const
const inGuest = (['count', 'health', 'start', 'state'] as const).flatMap((verb) => [
  ...sampleCommands[`guest-updates-${verb}`],
])

test('nothing runs in a container until root has enabled it', () => {
  expect(node.send({ name: 'guest-updates-enabled' })).toMatchObject({ status: 0, out: 'yes\n' })
  rmSync(join(node.root, 'etc/ssh/steward_guest_updates'))
  rmSync(join(node.root, 'etc/ssh/steward_guest_applications'))
  expect(node.send({ name: 'guest-updates-enabled' })).toMatchObject({ status: 0, out: 'no\n' })
  for (const command of inGuest)
    expect(node.send(command)).toEqual({
      status: 126,
      out: '',
      err: 'steward-dispatch refuses: guest updates are not enabled\n',
    })
  expect(node.calls()).toEqual([])
})

test('looking inside has its own switch', () => {
  const inspect = { name: 'guest-inspection-run', vmid: 108 } as const
  rmSync(join(node.root, 'etc/ssh/steward_guest_inspection'))
  expect(node.send({ name: 'guest-inspection-enabled' }).out).toBe('no\n')
  expect(node.send(inspect).status).toBe(126)
  node.write('/etc/ssh/steward_guest_inspection', '')
  rmSync(join(node.root, 'etc/ssh/steward_guest_updates'))
  node.send(inspect)
  node.send({ ...inspect, target: 'localhost:80' })
  expect(node.calls()).toEqual(
    ['inspect', 'inspect localhost:80'].map((args) => `pct exec 108 -- /bin/sh -s -- ${args}`),
  )
})

test('applications have their own switch, which also allows the check of the guest', () => {
  const commands = (['list', 'count', 'health', 'start', 'state', 'restart'] as const).flatMap((verb) => [
    ...sampleCommands[`guest-applications-${verb}`],
  ])
  rmSync(join(node.root, 'etc/ssh/steward_guest_applications'))
  expect(node.send({ name: 'guest-applications-enabled' }).out).toBe('no\n')
  for (const command of commands)
    expect(node.send(command).err).toBe('steward-dispatch refuses: applications are not enabled\n')
  node.write('/etc/ssh/steward_guest_applications', '')
  rmSync(join(node.root, 'etc/ssh/steward_guest_updates'))
  for (const command of [...commands, ...inGuest]) node.send(command)
  expect(node.calls().map((call) => call.replace('pct exec 108 -- /bin/sh -s -- ', ''))).toEqual([
    'apps',
    'apps-count',
    'app 2fa_web-1',
    'app-start 0123456789abcdef wiki pull',
    'app-state 0123456789abcdef up',
    'app-restart wiki _Db.1',
    'health',
  ])
})

test('a container gets both scripts of a VM in one, and none of the caller’s input', () => {
  node.program('pct', 'cat')
  const linesOf = (script: string) => new Set(script.split('\n'))
  for (const command of inGuest)
    expect(linesOf(node.send(command, { input: 'id\n' }).out)).toEqual(linesOf(guestScript + applicationScript))
  expect(node.calls()).toEqual(
    ['count', 'health', `start 0123456789abcdef ${'0'.repeat(64)}`, 'state 0123456789abcdef'].map(
      (args) => `pct exec 108 -- /bin/sh -s -- ${args}`,
    ),
  )
})

test('a container’s output is limited', () => {
  node.program('pct', 'yes')
  expect(node.send(count).out).toHaveLength(commandOutputBytes(count))
})

test('a container cannot pose as the dispatcher’s refusal', () => {
  node.program('pct', 'exit 126')
  expect(node.send(count).status).toBe(1)
})

test('a container that hangs is given up', () => {
  node.change('in_guest 260', 'in_guest 1')
  node.program('pct', 'sleep 300')
  expect(node.send(count).status).toBe(124)
})
