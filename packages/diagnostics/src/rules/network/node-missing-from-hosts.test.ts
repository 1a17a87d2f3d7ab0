import { expect, test } from 'vitest'
import { keyedTestReadings, node, subjectsOf, testReading } from '../../testing/inputs.ts'
import { nodeMissingFromHosts } from './node-missing-from-hosts.ts'

test.each([
  ['192.0.2.1 alder.home.arpa ALDER', []],
  ['127.0.1.1 alder\n2001:db8::1 alder', []],
  ['127.0.1.1 alder', ['node/alder/hosts']],
  ['# 192.0.2.1 alder\n192.0.2.2 alder2', ['node/alder/hosts']],
])('judges %j', (data, subjects) => {
  const inputs = { nodes: testReading([node('alder')]), nodeHosts: keyedTestReadings({ alder: { data } }) }
  expect(subjectsOf(nodeMissingFromHosts, inputs)).toEqual(subjects)
})
