import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseNetworkReport } from './links.ts'

const addresses = `2: eno1: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue master vmbr0 state DOWN
    link/ether 02:00:00:00:00:01 brd ff:ff:ff:ff:ff:ff
3: eno2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue master vmbr1 state UP
4: veth100i0@if2: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP
5: docker0: <BROADCAST,MULTICAST> mtu 1500 qdisc noqueue state DOWN`
const parse = (more: Record<string, string>, text = addresses) =>
  parseNetworkReport({ outputs: { 'ip -details -statistics address': text, ...more } })

test('reads carrier, bridge and speed', () => {
  expect(parse({ 'ethtool eno1': '\tSpeed: Unknown!', 'ethtool eno2': '\tSpeed: 100Mb/s' })?.links.slice(0, 3)).toEqual(
    [
      { name: 'eno1', hasCarrier: false, master: 'vmbr0', speedMbit: null },
      { name: 'eno2', hasCarrier: true, master: 'vmbr1', speedMbit: 100 },
      { name: 'veth100i0', hasCarrier: true, master: null, speedMbit: null },
    ],
  )
})

test.each([
  [':FORWARD   DROP [0:0]\n[0:0] -A POSTROUTING ! -o docker0 -j MASQUERADE', true, false],
  [':FORWARD DROP [0:0]\n[1:2]  -A  DOCKER-USER  -i vmbr0 -o vmbr0 -j ACCEPT', false, false],
  [':FORWARD ACCEPT [0:0]\n[0:0] -A POSTROUTING -o vmbr0 -j MASQUERADE', false, true],
])('reads the rules %j', (rules, dockerDropsForwarding, hasNat) => {
  expect(parse({ 'iptables-save -c': rules })).toMatchObject({ dockerDropsForwarding, hasNat })
})

test('any text in an interface’s details leaves the links as they are', async () => {
  const property = fc.property(fc.string(), (alias) => {
    expect(parse({}, `${addresses}\n    alias ${alias}`)).toEqual(parse({}))
  })
  await fc.assert(property, { seed: 1 })
})
