import { PveError } from '@steward/pve-client'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readUsedAddresses } from '../reader/guest/used-addresses.ts'
import type { ReaderView } from '../reader/reader-context.ts'
import { openWorld, params, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const publicKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0wqW3H8v0m5wq7lqv9m6d2sJq8yTtYd0m1rjv2yQx9 lena'
const container = {
  node: 'alder',
  source: 'nas',
  listed: 'debian-13-standard_13.1-2_amd64.tar.zst',
  name: 'dns',
  keys: [publicKey],
  storage: 'local-lvm',
  gib: 8,
  bridge: 'vmbr0',
  network: 'fixed',
}

test("a node's address is refused wherever a guest can get an address", async () => {
  const { nodes } = await world.simulator.ask<{ nodes: { name: string; ip: string }[] }>('/world')
  const [{ name, ip } = { name: '', ip: '' }] = nodes
  const address = `${ip}/24`
  const requests: [string, Record<string, unknown>][] = [
    ['guest-clones', { vmid: 900, name: 'db', keys: [publicKey], ip: address }],
    ['guest-cloudinit-settings', { vmid: 900, ip: address }],
    ['guest-config', { vmid: 900, set: { ipconfig0: `gw=192.168.1.1,ip=${address}` } }],
    ['template-test', { vmid: 900, address }],
    ['container-create', { ...container, address }],
  ]
  for (const [runbook, input] of requests) {
    const { checks, blocked } = await world.plan(runbook, input)
    expect(blocked, runbook).toBe(true)
    expect(checks, runbook).toContainEqual({
      id: `address-${ip}`,
      level: 'block',
      says: { key: 'clone.address-node', params: { address: ip, node: name } },
      waysOut: [expect.objectContaining({ kind: 'field' })],
    })
    expect(
      checks.map(({ id }) => id),
      runbook,
    ).not.toContain('address')
  }
  const few = {
    vmid: 900,
    name: 'db',
    keys: [publicKey],
    count: 4,
    ip: ip.replace(/\d+$/, (last) => `${Number(last) - 2}/24`),
  }
  expect((await world.plan('guest-clones', few)).blocked).toBe(true)
})

test('cloud-init gets an IPv6 address in its own option, and no gateway outside the network', async () => {
  const settings = (input: object) => world.plan('guest-cloudinit-settings', { vmid: 900, keys: [publicKey], ...input })
  const sent = async (input: object) => {
    const act = (await settings(input)).steps[0]?.act
    return act?.kind === 'pve' ? act.parameters['ipconfig0'] : null
  }
  expect(await sent({ ip: 'fd00::5/64', gateway: 'fd00::1' })).toMatch(/ip6=fd00::5\/64.*gw6=fd00::1/)
  expect(await sent({ ip: '192.168.1.77/24', gateway: '192.168.1.1' })).toMatch(/ip=192.168.1.77\/24.*gw=192.168.1.1/)
  for (const [gateway, key] of [
    ['192.168.1.77', 'clone.gateway-own'],
    ['192.168.2.1', 'clone.gateway-outside'],
  ] as const) {
    const address = '192.168.1.77/24'
    expect((await settings({ ip: address, gateway })).checks).toContainEqual({
      id: 'gateway',
      level: 'block',
      says: { key },
      waysOut: [expect.objectContaining({ field: 'gateway' })],
    })
    const refused = [
      ['guest-clones', { vmid: 900, name: 'db', keys: [publicKey], ip: address, gateway }],
      ['container-create', { ...container, address, gateway }],
    ] as const
    for (const [runbook, input] of refused)
      expect((await world.root.refusal('planRun', { params, body: { runbook, input } })).says).toEqual({
        gateway: { key },
      })
  }
})

type Answers = Partial<Record<string, readonly unknown[]>>
const view = {
  poller: {
    clusterState: () => ({
      guests: new Map(),
      nodes: new Map([
        ['alder', { name: 'alder', state: 'online', address: '192.0.2.11' }],
        ['birch', { name: 'birch', state: 'offline', address: '192.0.2.12' }],
      ]),
    }),
    gathered: () => ({ inputs: { nodeNetwork: { read: new Map() }, guestConfigs: { read: new Map() } } }),
  },
} as unknown as ReaderView
const ask = (answers: Answers, entry: string) =>
  readUsedAddresses({
    api: () =>
      ({
        call: async (name: string) => {
          if (answers[name]) return { data: answers[name] }
          throw new PveError({
            kind: 'forbidden',
            status: 403,
            reason: 'Permission check failed',
            call: name,
            path: name,
          })
        },
      }) as never,
    view,
    entry: { address: entry, port: 8006, fingerprint: '' },
  })

test("finds nodes' addresses in their links, interfaces and connections, and names nodes with unknown ones", async () => {
  const { used, unread } = await ask(
    {
      clusterConfigNodes: [{ node: 'alder', ring0_addr: '10.0.0.11', ring1_addr: 'FD00:0::B' }],
      nodeNetwork: [
        { iface: 'lo', type: 'loopback', address: '127.0.0.1', address6: '::1' },
        { iface: 'vmbr0', type: 'bridge', cidr: '198.51.100.1/24', address6: '2001:DB8::0001' },
      ],
    },
    '192.0.2.200',
  )
  const of = (node: string | null) =>
    used.flatMap((address) => ('node' in address && address.node === node ? [address.address] : []))
  expect(of('alder')).toEqual(['192.0.2.11', '10.0.0.11', 'fd00:0:0:0:0:0:0:b', '198.51.100.1', '2001:db8:0:0:0:0:0:1'])
  expect(of('birch')).toEqual(['192.0.2.12'])
  expect(of(null)).toEqual(['192.0.2.200'])
  expect(unread).toEqual(['birch'])
  expect((await ask({}, '127.0.0.1')).unread).toEqual(['alder', 'birch'])
})
