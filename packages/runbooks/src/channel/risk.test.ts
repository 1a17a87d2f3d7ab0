import { expect, test } from 'vitest'
import * as z from 'zod'
import { defineRunbook } from '../define-runbook.ts'
import { makePlan } from '../engine/plan.ts'
import { readerFor } from '../testing/situation.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { commandRisk } from './command-risk.ts'
import type { ShellCommand } from './commands.ts'

// These runbooks read nothing.
const pve = readerFor({ 'node.updates': [] })

function planOf(command: ShellCommand, more: Partial<Step> = {}) {
  const step: Step = {
    id: 'shell',
    title: say('lock.step-clear'),
    act: { kind: 'shell', node: 'attic', command },
    verify: () => Promise.resolve(null),
    undo: 'nothing-to-undo',
    ...more,
  }
  const book = defineRunbook({
    id: 'try',
    input: z.object({}),
    subject: () => ({ kind: 'node', id: 'attic' }),
    read: () => Promise.resolve(null),
    title: () => say('lock.none'),
    checks: () => [],
    steps: () => [step],
    impact: () => ({ downtime: 'none', data: 'none', says: null }),
    permissions: [],
  })
  return makePlan(book, {}, pve, { readWays: async () => (node) => (node === 'attic' ? 'ssh' : 'hand') })
}
const guard = () => Promise.resolve(null)

test('a risky command is planned only with a check right before it', async () => {
  await expect(planOf({ name: 'pvecm-expected', votes: 1 })).rejects.toThrow('without a guard')
})

test('a risky command needs a typed confirmation, over SSH and by hand', async () => {
  const plan = await planOf({ name: 'pvecm-expected', votes: 1 }, { guard })
  expect(plan.confirm).toBe('pvecm expected 1')
  expect(plan.steps[0]?.act).toMatchObject({ command: 'pvecm expected 1', by: 'ssh' })
})

test('reads and plain writes need no typed confirmation', async () => {
  expect((await planOf({ name: 'guest-unlock', kind: 'lxc', vmid: 108 })).confirm).toBeNull()
  expect((await planOf({ name: 'pvecm-status' })).confirm).toBeNull()
})

test('the risk of a restart depends on the service', () => {
  expect(commandRisk({ name: 'service-restart', service: 'pvestatd' })).toBe('write')
  expect(commandRisk({ name: 'service-restart', service: 'corosync' })).toBe('risky')
  expect(commandRisk({ name: 'service-state', service: 'corosync' })).toBe('read')
})
