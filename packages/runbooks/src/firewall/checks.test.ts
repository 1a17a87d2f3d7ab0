import { expect, test } from 'vitest'
import { validationMessages } from '../form/form.ts'
import { combine } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { testChecks } from '../testing/tables.ts'
import { firewallRuleCreate } from './rule-changes.ts'
import { accessFrom, firewallOf, idOf, protectedCluster } from './testing/situation.ts'

const [ssh, dropLab] = ['IN SSH(ACCEPT)', 'IN DROP -source +lab']
const names = { 'alias.pc': '192.0.2.7', 'ipset.lab': '[lab]\n192.0.2.99 # Old', 'group.web': '[web]\nIN Web(ACCEPT)' }
const dc = (settings = {}) => firewallOf('datacenter', { ...names, rules: `${ssh}\n${dropLab}`, ...settings })
const given = (input: Record<string, unknown>) => combine(protectedCluster, dc(), { input })
const guestRule = (rules: string) => firewallOf('guest', { rules })
const ofGuest = { input: { scope: 'guest/101' } }

testChecks('firewall-rule-create', given({}), [
  ['the guest is gone', { input: { scope: 'guest/999' } }, 'firewall.no-scope'],
  ['a trial is running', dc({ enable: '1800000000' }), 'firewall.in-trial'],
  ['its alias is missing', { input: { source: 'gone' } }, 'firewall.no-such-name'],
  ['the included group is missing', { input: { type: 'group', group: 'gone' } }, 'firewall.no-such-name'],
  ['its own group is missing', { input: { scope: 'group/gone' } }, 'firewall.no-such-name'],
  ['it mixes IPv4 and IPv6', { input: { source: 'pc', dest: 'fd00::1' } }, 'firewall.mixed-families'],
  ['a port has no protocol', { input: { dport: '80' } }, 'firewall.needs-protocol'],
  ['it contradicts its macro', { input: { macro: 'DNS', proto: 'udp' } }, 'firewall.macro-conflict'],
  ['an ICMP type has another protocol', { input: { proto: 'tcp', 'icmp-type': 'any' } }, 'firewall.icmp-rule'],
  ['a guest forwards', { input: { scope: 'guest/101', type: 'forward' } }, 'firewall.type-rule'],
  ['a forward rule rejects', { input: { type: 'forward', action: 'REJECT' } }, 'firewall.forward-rule'],
  ["a guest's rule names a bridge", { input: { scope: 'guest/101', iface: 'vmbr0' } }, 'firewall.iface-rule'],
])
testWarnings('firewall-rule-create', given({ macro: 'Web' }), [
  ['an earlier rule takes its traffic', { input: { source: '+lab' } }, 'firewall.never-reached'],
  ['it has no condition', { input: { macro: undefined } }, 'firewall.allows-all'],
  ["Steward's address is not known", accessFrom(null, 'local'), 'firewall.source-unknown'],
  ['the datacenter is off', dc({ enable: '0' }), 'firewall.no-effect'],
  ['no card uses the firewall', { ...ofGuest, config: { net0: 'virtio,bridge=vmbr0' } }, 'firewall.no-card'],
])
testChecks('firewall-rule-edit', given({ id: idOf(ssh), comment: 'Admins' }), [
  ['another rule has taken its position', dc({ rules: `${dropLab}\n${ssh}` }), 'firewall.rule-changed'],
  ['nothing changes', { input: { comment: null } }, 'firewall.same'],
  ['it would become a group', { input: { type: 'group', group: 'web' } }, 'firewall.type-rule'],
  [
    'it stays invalid',
    { 'GET /cluster/firewall/rules': [{ type: 'in', action: 'ACCEPT', macro: 'SSH', errors: { macro: 'bad' } }] },
    'firewall.still-invalid',
  ],
])
testChecks('firewall-alias-create', given({ name: 'tv', cidr: '192.0.2.8' }), [
  ['the name exists in another case', { input: { name: 'PC' } }, 'firewall.name-taken'],
])
testWarnings('firewall-alias-create', given({ name: 'tv', cidr: '10.0.0.0/8' }), [
  ['a host stands for its network', { input: { cidr: '10.1.2.3/8' } }, 'firewall.whole-network'],
])
testWarnings('firewall-ipset-create', given({ name: 'tvs', addresses: '10.0.0.0/8' }), [
  ['a host stands for its network', { input: { addresses: '10.1.2.3/8 # TV' } }, 'firewall.whole-network'],
])
testChecks('firewall-alias-edit', given({ name: 'pc', cidr: 'fd00::7' }), [
  ['a rule combines it with IPv4', guestRule('IN ACCEPT -source pc -proto icmp'), 'firewall.mixed-families'],
])
testChecks('firewall-alias-remove', given({ name: 'pc' }), [
  ['it is gone', { input: { name: 'tv' } }, 'firewall.no-such-name'],
  ['a disabled rule of a guest uses it', guestRule('|IN ACCEPT -source dc/pc'), 'firewall.in-use'],
  ['an IP set uses it', dc({ 'ipset.lab': '[lab]\npc' }), 'firewall.in-use'],
  [
    'a guest has its own of that name',
    firewallOf('guest', { 'alias.pc': '192.0.2.8', rules: 'IN ACCEPT -source pc' }),
    null,
  ],
])
testChecks('firewall-group-remove', given({ name: 'web' }), [
  ['a guest includes it', guestRule('GROUP web'), 'firewall.in-use'],
])
testChecks('firewall-ipset-edit', given({ name: 'lab', addresses: '192.0.2.98' }), [
  ['the form has shown other addresses', { input: { digest: '00000000' } }, 'firewall.changed'],
  [
    'it has too many changes',
    { input: { addresses: Array.from({ length: 300 }, (_, n) => `fd00::${n}`).join() } },
    'firewall.too-many',
  ],
])
testChecks('firewall-options', given({ policy_in: 'REJECT' }), [
  ['a node has no such option', { input: { scope: 'node/alder' } }, 'firewall.no-such-option'],
])
testChecks('firewall-card', given({ vmid: 101, nic: 'net0', enable: false }), [
  ['the card is gone', { input: { nic: 'net5' } }, 'hardware.nic-missing'],
])
const http3 = { input: { lines: { rules: 'IN HTTP/3(ACCEPT)' } } }
testChecks('firewall-put-back', given({ lines: { rules: ssh } }), [
  ['a line is no rule', { input: { lines: { rules: 'IN ACCEPT -moveto 3' } } }, 'firewall.bad-lines'],
  ['a port has no protocol', { input: { lines: { rules: 'IN ACCEPT -dport 80' } } }, 'firewall.needs-protocol'],
  ['a policy does not exist', { input: { lines: { policy_forward: 'x' } } }, 'firewall.bad-lines'],
  ['PVE has a newer macro', { ...http3, 'GET /cluster/firewall/macros': [{ macro: 'HTTP/3' }] }, null],
  ['PVE lacks the macro', { ...http3, 'GET /cluster/firewall/macros': [{ macro: 'HTTP' }] }, 'firewall.no-such-macro'],
  ['an ICMP type is rare', { input: { lines: { rules: 'IN DROP -proto icmp -icmp-type source-quench' } } }, null],
  [
    'an ICMP type is a number',
    { input: { lines: { rules: 'IN DROP -proto icmp -icmp-type 13' } } },
    'firewall.icmp-rule',
  ],
  ['the API lacks the option', { input: { scope: 'guest/101', lines: { ips: '1' } } }, 'firewall.no-such-option'],
])

const rules = '/cluster/firewall/rules'
testCalls('firewall-rule-create', given({ macro: 'Web' }), [
  ['it goes to the top', { input: { above: idOf(ssh) } }, [`POST ${rules} type=in action=ACCEPT macro=Web enable=1`]],
  [
    'it goes between two',
    { input: { above: idOf(dropLab, 1) } },
    [`POST ${rules} type=in action=ACCEPT macro=Web enable=0`, `PUT ${rules}/0 moveto=2`, `PUT ${rules}/1 enable=1`],
  ],
])
const set = '/cluster/firewall/ipset/lab'
testCalls('firewall-ipset-edit', given({ name: 'LAB' }), [
  [
    'the list is pasted from Windows',
    { input: { addresses: '192.0.2.99/32 # Old\r\n\r\n10.1.2.3/16，! 10.1.0.1\r\n' } },
    [`POST ${set} cidr=10.1.0.0/16`, `POST ${set} nomatch=1 cidr=10.1.0.1`],
  ],
])

test.each([
  ['dport', '80， 8000 - 8100', '80,8000:8100'],
  ['dport', '0', 'firewall.port-rule'],
  ['dport', '90-80', 'firewall.port-rule'],
  ['proto', 'TCP', 'tcp'],
  ['macro', 'mysql', 'MySQL'],
  ['macro', 'constructor', 'firewall.macro-rule'],
  ['source', '10.0.0.1 10.0.0.2', '10.0.0.1,10.0.0.2'],
  ['source', '10.0.0.1, fd00::1', 'firewall.address-rule'],
  ['source', '10.0.0.5/24', 'firewall.host-bits'],
  ['source', 'nas.lan', 'firewall.address-rule'],
  ['comment', 'a\nIN ACCEPT', 'pool.comment-rule'],
])('%s %j gives %s', (field, typed, expected) => {
  const { data, error } = firewallRuleCreate.input.safeParse({ [field]: typed })
  expect(error ? validationMessages(firewallRuleCreate.input, error)[field]?.key : Object(data)[field]).toBe(expected)
})
