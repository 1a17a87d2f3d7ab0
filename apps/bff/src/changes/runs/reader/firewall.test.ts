import { expect, test } from 'vitest'
import { linksOf } from './firewall.ts'

test.each([
  ['10.0.0.1', '10.0.0.1'],
  ['alder', '192.0.2.1'],
  ['alder-sync', '10.10.10.1'],
  ['only-in-dns', null],
])('the corosync link %s has the address %s', (host, address) => {
  const node = { name: 'alder', address: '192.0.2.1' }
  expect(linksOf({ nodeid: '1', ring1_addr: host }, node, '10.10.10.1 alder-sync\n')).toEqual({ 1: address })
})
