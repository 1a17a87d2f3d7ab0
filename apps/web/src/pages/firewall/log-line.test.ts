import { expect, test } from 'vitest'
import { parseLogLine } from './log-line.ts'

test.each([
  [
    '210 6 veth210i0-IN 31/Dec/2026:05:29:14 +0000 policy DROP: IN=fwbr210i0 SRC=192.0.2.7 DST=192.0.2.8 PROTO=TCP SPT=34788 DPT=5432 SYN ',
    {
      time: '31/Dec/2026 05:29:14',
      result: 'policy DROP · veth210i0-IN',
      from: '192.0.2.7',
      to: '192.0.2.8',
      what: 'TCP 5432',
    },
  ],
  ['0 5 - 31/Dec/2026:04:36:13 +0000 starting pvefw logger', { result: 'starting pvefw logger', what: '' }],
  ['anything else', { time: '', result: 'anything else' }],
])('splits %j', (line, row) => expect(parseLogLine(line, 0)).toMatchObject(row))
