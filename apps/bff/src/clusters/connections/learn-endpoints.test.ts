import type { PveApi } from '@steward/pve-client'
import { expect, test } from 'vitest'
import type { StoredConnection, StoredEndpoint } from '../../data/store/tables/connections.ts'
import { learnEndpoints } from './learn-endpoints.ts'

const endpoint = (node: string, host: string): StoredEndpoint => ({
  node,
  host,
  port: 8006,
  fingerprint: `${node} certificate`,
  from: 'cluster',
})
const alder = endpoint('alder', '10.0.0.1')
const birch = endpoint('birch', '10.0.0.2')
const record = (...endpoints: StoredEndpoint[]): StoredConnection => ({
  id: 'home',
  name: 'home',
  createdAt: 0,
  reading: 'token',
  token: null,
  madeReader: false,
  endpoints,
})

/** A cluster that lists these nodes. */
function clusterOf(nodes: readonly StoredEndpoint[], quorate = 1): PveApi {
  const replies: Record<string, unknown> = {
    nodes: nodes.map(({ node, fingerprint }) => ({ node, ssl_fingerprint: fingerprint })),
    clusterStatus: [
      { type: 'cluster', name: 'home', quorate },
      ...nodes.map(({ node, host }) => ({ type: 'node', name: node, ip: host, online: 1 })),
    ],
  }
  const api: Partial<PveApi> = { call: async (name: string) => ({ data: replies[name] }) as never }
  return api as PveApi
}

test('a node that the cluster no longer lists is set aside, and used again when it rejoins', async () => {
  const removed = await learnEndpoints(record(alder, birch), clusterOf([alder]), 500)
  expect(removed?.endpoints).toEqual([alder, { ...birch, removedAt: 500 }])
  const known = record(...(removed?.endpoints ?? []))
  expect(await learnEndpoints(known, clusterOf([alder]), 900)).toBeNull()
  const anew = { ...birch, fingerprint: 'another certificate' }
  expect((await learnEndpoints(known, clusterOf([alder, anew]), 900))?.endpoints).toEqual([alder, anew])
})

test('a node without quorum removes no addresses', async () => {
  expect(await learnEndpoints(record(alder, birch), clusterOf([birch], 0), 500)).toBeNull()
})

test('a removed node is forgotten after 90 days', async () => {
  const known = record(alder, { ...birch, removedAt: 500 })
  expect((await learnEndpoints(known, clusterOf([alder]), 500 + 91 * 86_400))?.endpoints).toEqual([alder])
})

test('nodes behind a proxy are learnt with the port of PVE, also those that got the port of the proxy before', async () => {
  const proxy: StoredEndpoint = { node: null, host: 'pve.example.org', port: 443, fingerprint: null, from: 'system' }
  const learnt = await learnEndpoints(record(proxy, { ...alder, port: 443 }), clusterOf([alder, birch]), 500)
  expect(learnt?.endpoints).toEqual([proxy, alder, birch])
})

test('nodes are learnt with the port at which the first of them answers', async () => {
  const learnt = await learnEndpoints(record({ ...alder, port: 9006 }), clusterOf([alder, birch]), 500)
  expect(learnt?.endpoints[1]).toEqual({ ...birch, port: 9006 })
})
