import { parseGuestInspection } from '@steward/runbooks'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

const sample = {
  links: '1: lo: <LOOPBACK,UP>\n2: eth0@if9: <BROADCAST,UP,LOWER_UP> mtu 1500\\ link/ether bc:24:11:00:00:0a brd',
  addresses: '2: eth0 inet 192.0.2.5/24 scope global eth0\n2: eth0 inet6 fe80::5/64 scope link',
  routes: 'default via 192.0.2.1 dev eth0 onlink \ndefault dev wg0 scope link',
  'routes-six': 'default via fe80::1 dev eth0 proto ra',
  nameservers: '192.0.2.5\n192.0.2.53',
  ports: '0100007F:0050\n00000000000000000000000001000000:01BB\n0000000000000000FFFF00000100007F:0016',
  'failed-units': 'ExecMainCode=3\nExecMainStatus=4\nId=db.service\n\nResult=success\nId=loop.service',
  restarting: 'app Restarting (2) 3 seconds ago',
  errors: 'db.service needs AVX\napp no such file',
  'file-systems': '4096 100 0 0 0 /srv/my data',
  memory: 'MemTotal: 8 kB\nMemAvailable: 2 kB',
  'cloud-init-result': '{"v1": {"errors": ["runcmd failed"]}}',
  probes:
    'gateway 192.0.2.1 eth0 no\ngateway fe80::1 eth0 yes\nnameserver 192.0.2.53 no\nroute 192.0.2.53 wg0\ninternet connected',
}
function parse(sections: Record<string, string>) {
  const body = Object.entries(sections).map(([name, text]) => `@${name}\n|${text.replaceAll('\n', '\n|')}\n`)
  return parseGuestInspection(`@steward inspect\n${body.join('')}@end\n`)
}

test('a report is read', () => {
  expect(parse(sample)).toEqual({
    interfaces: [{ name: 'eth0', mac: 'BC:24:11:00:00:0A', isUp: true, addresses: ['192.0.2.5/24'] }],
    gateways: [
      { address: '192.0.2.1', device: 'eth0', answers: false },
      { address: null, device: 'wg0', answers: null },
      { address: 'fe80::1', device: 'eth0', answers: true },
    ],
    nameservers: [
      { address: '192.0.2.5', answers: null },
      { address: '192.0.2.53', answers: false, device: 'wg0' },
    ],
    listeners: [
      { address: '127.0.0.1', port: 80 },
      { address: '::1', port: 443 },
      { address: '127.0.0.1', port: 22 },
    ],
    failedServices: [
      { name: 'db', exitStatus: null, signal: 4, log: ['needs AVX'] },
      { name: 'app', exitStatus: 2, signal: null, log: ['no such file'] },
    ],
    fileSystems: [{ mount: '/srv/my data', totalBytes: 409_600, freeBytes: 0, freeInodes: null }],
    memory: { totalBytes: 8192, availableBytes: 2048 },
    attachments: null,
    cloudInit: { state: 'failed', errors: ['runcmd failed'] },
    internet: null,
  })
})

test('the wildcard addresses have their usual spelling', () => {
  const listeners = parse({ ports: `00000000:0050\n${'0'.repeat(32)}:0050` })?.listeners
  expect(listeners?.map(({ address }) => address)).toEqual(['0.0.0.0', '::'])
})

test('what is missing or partly unreadable is not checked', () => {
  const report = parse({ routes: 'default proto static', ports: '0100007F:0050\n?' })
  expect(new Set(Object.values(report ?? {}))).toEqual(new Set([null]))
})

test.each([
  'DB_PASSWORD=hunter2',
  '{"apiKey": "a hunter2"}',
  'postgres://app:hunter2@db/app',
  'Authorization: Bearer hunter2',
  'run --db-password hunter2',
  `refused ${'hunter2'.repeat(5)}`,
])('the secret in %s is masked', (line) => {
  const [log] = parse({ ...sample, errors: `db.service ${line}` })?.failedServices?.[0]?.log ?? []
  expect(log).toContain('********')
  expect(log).not.toContain('hunter2')
})

const leavesOf = (value: unknown): unknown[] =>
  typeof value === 'object' ? Object.values(value ?? {}).flatMap(leavesOf) : [value]
const isHarmless = (leaf: unknown) =>
  typeof leaf === 'string' ? /^(?:\t|[^\p{Cc}\p{Cf}\p{Cs}]){0,300}$/u.test(leaf) : Number.isFinite(Number(leaf))

test('whatever a guest prints, text is short and printable, and numbers are finite', async () => {
  const noise = fc.oneof(
    fc.string({ unit: 'binary-ascii', maxLength: 8 }),
    fc.string({
      unit: fc.constantFrom('\u001b[2J', '\u202e', '\ud83d', '\\u001b', '\\n', '\n@end', ' ', '9'.repeat(400), '😀'),
    }),
  )
  await fc.assert(
    fc.property(noise, fc.nat(), (inserted, seed) => {
      const damaged = Object.entries(sample).map(([name, text]) => {
        const at = seed % text.length
        return [name, text.slice(0, at) + inserted + text.slice(at)]
      })
      expect(leavesOf(parse(Object.fromEntries(damaged))).filter((leaf) => !isHarmless(leaf))).toEqual([])
    }),
    { seed: 39, numRuns: 200 },
  )
})

test('a kill for lack of memory ends the log of its service', () => {
  const units = 'Result=oom-kill\nExecMainCode=2\nExecMainStatus=9\nId=db.service'
  expect(parse({ ...sample, 'failed-units': units })?.failedServices?.[0]?.log).toEqual([
    'needs AVX',
    'Result=oom-kill',
  ])
})
