import type { PveTransport, TransportRequest } from '@steward/pve-client'
import { expect, test } from 'vitest'
import type { Cluster } from '../../clusters/cluster.ts'
import type { ClusterRegistry } from '../../clusters/registry.ts'
import { createOpenIdService } from './openid.ts'

test.each(['during the call', 'later'])(
  'finishes at the node that began, though its name is learnt %s',
  async (when) => {
    let name = '10.0.0.11:8006'
    const path: (string | undefined)[] = []
    const transport = {
      endpoints: () => [{ name, host: '10.0.0.11', port: 8006 }],
      now: () => 0,
      async send({ call, via }: TransportRequest) {
        path.push(via)
        const ticket = {
          username: 'lena@keycloak',
          ticket: 'PVE:lena@keycloak:1::x',
          CSRFPreventionToken: 'y',
          cap: {},
        }
        const data = call === 'openIdAuthUrl' ? 'https://id.example.org/?state=s1' : ticket
        const body = JSON.stringify({ data })
        const reply = { status: 200, reason: 'OK', contentType: 'application/json', body, via: name, ms: 1, at: 0 }
        if (when === 'during the call') name = 'alder'
        return reply
      },
    }
    // Only what a sign-in uses.
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    const cluster = { record: { id: 'home' }, transport: transport as unknown as PveTransport } as Cluster
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion
    const openId = createOpenIdService({
      clock: { now: () => 0, monotonic: () => 0, sleep: async () => {} },
      registry: { get: () => cluster } as unknown as ClusterRegistry,
    })
    const { id } = await openId.begin(cluster, {
      realm: 'keycloak',
      redirectUrl: 'https://steward.lan/openid',
      from: null,
    })
    name = 'alder'
    const { holder } = await openId.finish(id, { code: 'c', state: 's1' })
    expect(holder.user).toBe('lena@keycloak')
    expect(path).toEqual([undefined, 'alder'])
  },
)

function beginAt(url: string) {
  const reply = { status: 200, contentType: 'application/json', body: JSON.stringify({ data: url }) }
  const transport = { endpoints: () => [], now: () => 0, send: async () => reply }
  const openId = createOpenIdService({ clock: { monotonic: () => 0 } } as never)
  const begun = openId.begin({ record: {}, transport } as never, { realm: 'keycloak', redirectUrl: '', from: null })
  return { openId, begun }
}

test('the browser is only sent to a web address', async () => {
  await expect(beginAt('data:text/html,page').begun).rejects.toMatchObject({ code: 'pve-garbled' })
})

test('an answer with the state of another sign-in is refused, and ends this one', async () => {
  const { openId, begun } = beginAt('https://id.example.org/?state=own')
  const { id } = await begun
  for (const state of ['other', 'own'])
    await expect(openId.finish(id, { code: 'c', state })).rejects.toMatchObject({ code: 'openid-expired' })
})
