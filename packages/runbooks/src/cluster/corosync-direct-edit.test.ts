import { expect, test } from 'vitest'
import type { PveReader } from '../pve-reader.ts'
import { type DirectEditReadings, directEditChecks, directEditSteps } from './corosync-direct-edit.ts'

const member = (name: string, id: number) => ({
  name,
  votes: 1,
  links: { '0': `10.0.0.${id}` },
  address: null,
  fingerprint: null,
  online: false,
})
const members = [member('pve1', 1), member('pve10', 10), member('pve3', 3)]
const alone: DirectEditReadings = { reached: ['pve1', 'pve10'], version: 8, addresses: [], files: null }
const blocks = (wanted: Parameters<typeof directEditChecks>[0], now = alone) =>
  directEditChecks(wanted, { members, alone: now }).flatMap(({ id, level }) => (level === 'block' ? [id] : []))

test('without quorum votes cannot be changed, and no part of the cluster is repaired on its own', () => {
  expect(blocks(members)).toEqual([])
  expect(blocks([{ ...member('pve1', 1), votes: 3 }, ...members.slice(1)])).toEqual(['revoted'])
  expect(blocks([{ ...member('pve1', 1), links: { '0': '10.0.0.1', '1': '10.1.0.1' } }, ...members.slice(1)])).toEqual([
    'relinked',
  ])
  expect(blocks(members, { ...alone, reached: ['pve1'] })).toEqual(['votes'])
})

test('once quorum is back, no further node gets the newer file and no corosync restarts with it', async () => {
  const text = 'totem {}'
  const files = { own: ['pve1', 'pve10'].map((node) => ({ node, digest: 'one' })), shared: 'two', text }
  const steps = directEditSteps(members, { ...alone, files }, undefined)
  const results = async (quorate: boolean) => {
    const pve = {
      cluster: { membership: async () => ({ quorate }) },
      node: { runCommand: async () => ({ output: text }) },
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    const reader = pve as unknown as PveReader
    const said = await Promise.all(steps.slice(0, 4).map(async (step) => step.guard?.(reader)))
    return said.map((warning) => warning && [warning.key, warning.params?.['nodes']])
  }
  expect(await results(false)).toEqual([null, null, null, null])
  expect(await results(true)).toEqual([
    ['corosync-alone.back', undefined],
    ['corosync-alone.back-late', 'pve1'],
    ['corosync-alone.back-late', 'pve1, pve10'],
    null,
  ])
})
