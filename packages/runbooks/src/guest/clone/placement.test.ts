import { expect, test } from 'vitest'
import { file, gib, nic } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { planIn, testChecks } from '../../testing/tables.ts'

const spread: Situation = {
  input: { vmid: 101, name: 'web-#', count: 3, memory: 4096, spread: true },
  'cluster.freeVmids': [102, 103, 104],
  fast: { shared: true },
  alder: { memoryFree: 9 * gib },
  cedar: { memoryFree: 14 * gib },
}
const config = { cicustom: 'vendor=local:snippets/a.yaml' }

test.each<[string, Situation, string]>([
  ['all nodes can take them', {}, 'beech cedar alder'],
  [
    'a node has too little',
    { alder: { memoryFree: 3 * gib }, beech: { memoryFree: 8 * gib }, cedar: { memoryFree: 4 * gib } },
    'beech cedar beech',
  ],
  ['a node is offline', { beech: { online: false } }, 'cedar alder cedar'],
  ['a node is in maintenance', { beech: { maintenance: true } }, 'cedar alder cedar'],
  [
    'a node lacks the bridge',
    { 'node.bridges': (node) => ({ all: [nic(node === 'beech' ? 'vmbr9' : 'vmbr0', 'bridge')], isFresh: true }) },
    'cedar alder cedar',
  ],
  ['the disks are local', { fast: { shared: false } }, 'alder alder alder'],
  ['only one node has the snippet', { config }, 'alder alder alder'],
  ['each node has a copy of it', { config, files: [file('local:snippets/a.yaml')] }, 'beech cedar alder'],
  ['the confirmed plan has chosen nodes', { input: { nodes: ['alder', 'cedar', 'cedar'] } }, 'alder cedar cedar'],
  ['one of those has gone', { input: { nodes: ['alder', 'elm', 'cedar'] } }, 'beech cedar alder'],
])('clones are spread by free memory if %s', async (_, change, nodes) => {
  const { book, input, plan } = await planIn('guest-clones', combine(spread, change))
  expect(book.batch?.(input, plan.readings).runs).toMatchObject(
    nodes.split(' ').map((target) => ({ input: { target } })),
  )
  expect(plan.settled).toMatchObject({ nodes: nodes.split(' ') })
})

testChecks('guest-clones', spread, [
  ['no node can take them', { alder: { maintenance: true }, beech: null, cedar: null }, 'clone.spread-none'],
])
