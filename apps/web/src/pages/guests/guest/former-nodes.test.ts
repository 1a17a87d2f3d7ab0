import { expect, test } from 'vitest'
import { formerNodesOf } from './former-nodes.ts'

const guest = { id: '107', node: 'pve2' }
const online = (name: string) => ({ name, state: 'online' as const, unknown: null })

test('after a migration the other nodes are asked for what came before, those that are off are not', () => {
  const nodes = [online('pve1'), online('pve2'), { name: 'pve3', state: 'offline' as const, unknown: null }]
  expect(formerNodesOf(guest, { nodes, tasks: [] })).toEqual(['pve1'])
})

test('in a large cluster only nodes are asked that are known to have worked on it', () => {
  const nodes = Array.from({ length: 12 }, (_, at) => online(`pve${at}`))
  const tasks = [
    { node: 'pve7', subject: '107' },
    { node: 'pve2', subject: '107' },
    { node: 'pve5', subject: '999' },
  ]
  expect(formerNodesOf(guest, { nodes, tasks })).toEqual(['pve7'])
})
