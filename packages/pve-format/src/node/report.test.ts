import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { maskPasswords } from './mask-passwords.ts'
import { parseNodeReport, reportOutput } from './report.ts'

const fstab = '/dev/pve/root / ext4 defaults 0 1\n\n# ls -l /dev/disk/by-uuid shows this\nUUID=1 /mnt/a ext4\n'

/** In the layout of PVE 9.2. */
const reportWith = (guest: string): string => String.raw`
==== info about storage ====

# cat /etc/fstab
${fstab}
# df --human -T
Filesystem Type

ERROR: command 'df --human -T' failed: got timeout


==== info about virtual guests ====

# pct list
VMID Status
# output '/etc/pve/lxc/\d+\.conf' file(s)

# cat /etc/pve/lxc/200.conf
${guest}

==== info about network ====

# cat /etc/network/interfaces
auto lo
# output '/etc/network/interfaces.d/.*' file(s)

# cat /etc/pve/jobs.cfg
cat: /etc/pve/jobs.cfg: No such file or directory

# cat /etc/hosts
cat: /etc/hosts: Input/output error

# zpool list -v
NAME SIZE
`

test('a report is split into files, outputs and failures', () => {
  const guest = 'arch: amd64\n\n[before]\narch: amd64\n'
  const report = parseNodeReport(reportWith(guest))
  expect(report.files).toEqual({
    '/etc/fstab': fstab,
    '/etc/pve/lxc/200.conf': guest,
    '/etc/network/interfaces': 'auto lo\n',
  })
  expect(report.failed).toEqual(['df --human -T', 'cat /etc/hosts'])
  expect([reportOutput(report, 'zpool list'), reportOutput(report, 'zpool li')]).toEqual(['NAME SIZE', null])
})

const line = fc.oneof(
  fc.constantFrom(
    '',
    ' cat /etc/pve/lxc/201.conf',
    ' cat /etc/fstab',
    " output '/etc/x' file(s)",
    ' lvs',
    '==== a ====',
    'ERROR: x',
    '\r',
  ),
  fc.string(),
)

test('the notes of a guest or its snapshot cannot forge or break a section', async () => {
  const plain = parseNodeReport(reportWith('arch: amd64\n'))
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      const notes = lines.map((text) => `#${text}\n`).join('')
      const guest = `${notes}arch: amd64\n\n[before]\n${notes}arch: amd64\n`
      expect(parseNodeReport(reportWith(guest))).toEqual({
        ...plain,
        files: { ...plain.files, '/etc/pve/lxc/200.conf': guest },
      })
    }),
    { seed: 53, numRuns: 300 },
  )
})

test('a garbled report only yields text that is in it', async () => {
  const lines = fc.array(fc.oneof(fc.constantFrom(...reportWith('a: 1\n').split('\n')), line), { size: 'medium' })
  await fc.assert(
    fc.property(lines, (drawn) => {
      const { files, outputs } = parseNodeReport(drawn.join('\n'))
      for (const text of Object.values({ ...files, ...outputs })) expect(drawn.join('\n')).toContain(text.trimEnd())
    }),
    { seed: 53, numRuns: 300 },
  )
})

test.each([
  ['//nas/a /mnt cifs user=me,password=a,,b,vers=3 0 0', '//nas/a /mnt cifs user=me,password=********,vers=3 0 0'],
  ['Options=username=me%abc,pass="a, b"', 'Options=username=me%********,pass=********'],
  ['name=admin,secret=AQ==,secretfile=/etc/a', 'name=admin,secret=********,secretfile=/etc/a'],
  ['http_proxy: http://me:a@b@proxy:3128/', 'http_proxy: http://me:********@proxy:3128/'],
  ['cipassword: $5$abc\nkeyboard: de', 'cipassword: ********\nkeyboard: de'],
])('the password in %j is masked', (text, masked) => expect(maskPasswords(text)).toBe(masked))

test('the programs of PVE 9.3 do not become a part of the file before them', () => {
  const report = parseNodeReport('\n# cat /etc/nvme/hostid\n1234\n\n# nvme list-subsys\nnvme-subsys0\n')
  expect(report.files).toEqual({ '/etc/nvme/hostid': '1234\n' })
})
