import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { bridgeRow, networkInputs } from '../../testing/network.ts'
import { networkChangesPending } from './network-changes-pending.ts'

const head = '--- /etc/network/interfaces\n+++ /etc/network/interfaces.new\n@@ -1,3 +1,5 @@\n'

test('accepts a node without pending changes', () => {
  expect(subjectsOf(networkChangesPending, networkInputs([bridgeRow('vmbr0', 'eno1')]))).toEqual([])
})

test('reports the number of added and removed lines, without the header', () => {
  const changes = `${head} auto lo\n+auto vmbr7\n-iface vmbr7 inet manual\n`
  expect(paramsOf(networkChangesPending, networkInputs([], changes))).toMatchObject({ node: 'alder', lines: 2 })
})

test('reports nothing for an empty text, a header without changes, and an offline node', () => {
  expect(subjectsOf(networkChangesPending, networkInputs([], ''))).toEqual([])
  expect(subjectsOf(networkChangesPending, networkInputs([], head))).toEqual([])
  expect(subjectsOf(networkChangesPending, networkInputs([], `${head}+a`, { state: 'offline' }))).toEqual([])
})
