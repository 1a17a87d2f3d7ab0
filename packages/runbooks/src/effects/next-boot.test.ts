import { ReadRefused } from '../reader/errors.ts'
import { nic } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testWarnings } from '../testing/step-tables.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const hosts = (text: string): Situation => ({ 'GET /nodes/{node}/hosts': { data: text, digest: 'd1' } })
const reboot: Situation = {
  input: { node: 'alder', command: 'reboot' },
  ...hosts(' 192.0.2.1\talder.lan Alder # main'),
}

const pending = (cidr: string): Situation => ({
  'node.network': {
    interfaces: [nic('vmbr0', 'bridge', { cidr })],
    changes: `@@ -1,2 +1,2 @@\n iface vmbr0 inet static\n-\taddress 192.0.2.1/24\n+\taddress ${cidr}\n`,
    address: '192.0.2.1',
    guests: {},
  },
})

const rows: Row[] = [
  ['a pending change removes corosync’s address', pending('192.0.2.9/24'), 'safety.boot-loses-address'],
  ['a pending change keeps that address', pending('192.0.2.1/23'), null],
]
testChecks('node-power', reboot, rows)
testGuard('node-power', 'reboot', reboot, rows)

function refuse(): never {
  throw new ReadRefused('Permission check failed')
}

testWarnings('node-power', reboot, [
  ['network changes are pending', pending('192.0.2.1/23'), 'safety.boot-applies-network'],
  ['/etc/hosts has the name only in a comment', hosts('192.0.2.1 alder2 # alder'), 'safety.boot-hosts'],
  ['the name has only loopback addresses', hosts('127.0.1.1 alder\n::1 alder'), 'safety.boot-hosts'],
  ['/etc/hosts cannot be read', { 'GET /nodes/{node}/hosts': refuse }, 'safety.boot-unknown'],
])

testWarnings('node-power', { ...reboot, ...pending('192.0.2.1/23') }, [
  ['/etc/hosts gives the node an address that it lacks', hosts('192.0.2.99 alder'), 'safety.boot-hosts-foreign'],
])
