import { expect, test } from 'vitest'
import type { ShellCommand } from '../channel/commands.ts'
import { outputLookupFor } from '../engine/record.ts'
import { readerWith, type ReaderOverrides } from '../reader/testing.ts'
import { networkApply } from './apply.ts'
import { keepNetworkStep } from './rollback.ts'

const node = 'alder'
const digest = 'a'.repeat(64)
const changes = '--- a\n+++ b\n@@ -1 +1,3 @@\n+auto vmbr1\n+iface vmbr1 inet manual\n'

/** The answers of the node's script to the commands that it knows. */
type Prints = Partial<Record<ShellCommand['name'], string>>

const readerOf = (prints: Prints, diff = changes): ReaderOverrides => ({
  safety: { ha: async () => ({ resources: [], watched: [] }) },
  cluster: {
    membership: async () => null,
    nodes: async () => [
      {
        name: node,
        isMember: true,
        answers: true,
        hasFigures: true,
        memoryFree: 0,
        cpus: 4,
        version: null,
        maintenance: false,
        hvm: null,
      },
    ],
  },
  node: {
    network: async () => ({ interfaces: [], changes: diff, address: null, guests: {} }),
    runCommand: async ({ name }: ShellCommand) => {
      const output = prints[name]
      return output === undefined ? null : { node, status: 0, output, digest }
    },
  },
  self: { vmid: null, node: null },
})

async function planWith(prints: Prints) {
  const pve = readerWith(readerOf(prints))
  const readings = await networkApply.read({ node }, pve)
  const timer = networkApply.checks({ node }, readings).find(({ id }) => id === 'timer')
  const steps = networkApply.steps({ node }, readings, outputLookupFor({ steps: [] }))
  return { timer: timer && `${timer.level} ${timer.says.key}`, steps: steps.map(({ id }) => id) }
}

test('with SSH access, the change waits for a confirmation', async () => {
  expect(await planWith({ 'interfaces-held': `state none\nfile ${digest}\n` })).toEqual({
    timer: 'ok network.timer',
    steps: ['hold', 'apply', 'keep'],
  })
  expect(await planWith({ 'interfaces-held': `state waiting ${digest} 40\nfile ${digest}\n` })).toMatchObject({
    timer: 'block network.timer-waits',
  })
})

test('without SSH access it is applied as before', async () => {
  expect(await planWith({})).toEqual({ timer: undefined, steps: ['apply'] })
})

test('a change that the node has kept counts as kept, although another one is pending by now', async () => {
  const step = keepNetworkStep({ node, digest, seconds: 90, isApplied: async () => false })
  const isKept = (state: string) => {
    const output = `state ${state}\nfile ${'b'.repeat(64)}\n`
    return step.isAlreadyDone?.(readerWith({ node: { runCommand: async () => ({ node, status: 0, output, digest }) } }))
  }
  expect(await isKept(`kept ${digest}`)).toBe(true)
  expect(await isKept('none')).toBe(false)
  expect(await isKept(`waiting ${digest} 40`)).toBe(false)
})

test('with HA, the plan says that the node may be reset before it returns', async () => {
  const warns = async (diff: string, ha: { sid: string; node: string }[]) => {
    const members = [node, 'birch'].map((name) => ({ node: name, votes: 1 }))
    const pve = readerWith(readerOf({}, diff), {
      node: { partition: async () => ({ quorate: true, members, online: [node, 'birch'], ha }) },
    })
    const readings = await networkApply.read({ node }, pve)
    return networkApply.checks({ node }, readings).some(({ id }) => id === 'watchdog')
  }
  const port = '--- a\n+++ b\n@@ -1,2 +1,2 @@\n iface vmbr0 inet static\n-\tbridge-ports eno1\n+\tbridge-ports eno2\n'
  const resources = [{ sid: 'vm:101', node: 'birch' }]
  expect(await warns(port, resources)).toBe(true)
  expect(await warns(port, [])).toBe(false)
  expect(await warns(changes, resources)).toBe(false)
})
