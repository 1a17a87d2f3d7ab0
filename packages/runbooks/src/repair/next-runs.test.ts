import { expect, test } from 'vitest'
import { backup, file, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { planIn } from '../testing/tables.ts'

const off = { online: false }
const situations: Record<'cluster-expected' | 'node-remove', Situation> = {
  'cluster-expected': { input: { node: 'beech' }, alder: off, cedar: off, quorate: false },
  'node-remove': {
    input: { node: 'alder' },
    alder: off,
    'node.references': {
      replications: [],
      storages: [],
      backups: [],
      rules: [],
      groups: [],
      services: [],
      orphans: [],
    },
  },
}
const shared = { fast: { shared: true } }

test.each<[keyof typeof situations, string, Situation, string]>([
  ['cluster-expected', 'is on shared storage', shared, 'node-start-elsewhere node-remove node-remove'],
  ['cluster-expected', 'was stopped', { ...shared, guest: stopped }, 'node-remove node-remove'],
  ['cluster-expected', 'is on local storage', {}, 'node-remove node-remove'],
  [
    'node-remove',
    'has its disk on another node',
    { files: [file('fast:vm-101-disk-0')] },
    'guest-start-elsewhere guest-discard',
  ],
  ['node-remove', 'has lost its disk', { files: [backup(19)] }, 'guest-restore-elsewhere guest-discard'],
  [
    'node-remove',
    'is on a storage that hangs',
    {
      'storage.on': () => {
        throw new Error('hangs')
      },
    },
    'guest-start-elsewhere guest-discard',
  ],
  ['node-remove', 'has neither disk nor backup', { files: [] }, 'guest-discard'],
])('the next steps after %s, if the guest %s', async (id, _, change, expected) => {
  const { book, input, plan } = await planIn(id, combine(situations[id], change))
  expect(
    book
      .next?.(input, plan.readings, new Set())
      .map(({ runbook }) => runbook)
      .join(' '),
  ).toBe(expected)
})

test('waking a node leaves it free for other repairs', async () => {
  expect((await planIn('node-wake', situations['node-remove'])).plan.locks).toEqual([])
})
