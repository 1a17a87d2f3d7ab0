import { expect, test } from 'vitest'
import { explainBootEnding, lastMessagesOf } from './boot-ending.ts'

const hang = 'kernel|e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:'
const lost = 'pmxcfs|[status] notice: node lost quorum'
const late = 'pve-ha-lrm|status change active => lost_agent_lock'
const expired = 'watchdog-mux|client (PID 277) watchdog expired - disable watchdog updates'
const request = 'systemd-logind|System is rebooting.'
const shutdown = 'systemd|Shutting down.'
const oops = 'kernel|BUG: kernel NULL pointer dereference, address: 0000000000000008'
const routine = 'CRON|session closed for user root'

function endingOf(lines: string[], stepSec = 10) {
  const messages = lines.map((line, at) => ({
    at: at * stepSec,
    program: line.split('|')[0] ?? '',
    text: line.split('|')[1] ?? '',
  }))
  return explainBootEnding(lastMessagesOf(messages))
}

test.each([
  ['a requested reboot', [request, lost, late, shutdown, routine], undefined],
  ['a reboot after a kernel fault', [oops, request, shutdown], undefined],
  ['no journal', [], undefined],
  ['fencing', [lost, late, expired], 'fenced'],
  ['fencing whose last line was lost', [lost, late, routine], 'fenced'],
  ['fencing after a hang of the card', [hang, lost, hang, expired], 'nic-hang'],
  ['a hang of the card without HA', [hang, routine], 'journal-ends'],
  ['quorum that came back', [lost, late, 'pmxcfs|[status] notice: node has quorum'], 'journal-ends'],
  ['a kernel fault', [oops, routine], 'kernel-oops'],
  [
    'overheating',
    ['kernel|thermal thermal_zone0: critical temperature reached, shutting down', shutdown],
    'overheating',
  ],
  ['a shutdown that hung', [request, routine], 'shutdown-hung'],
  ['a shutdown line of another program', ['sshd|Shutting down.'], 'journal-ends'],
])('%s', (_, lines, cause) => {
  expect(endingOf(lines)?.cause.id).toBe(cause)
})

test('a fault long before the end is not its cause', () => {
  expect(endingOf([oops, routine], 3600)?.cause.id).toBe('journal-ends')
})

test('the evidence has at most five lines, and keeps the fault', () => {
  const link = 'corosync|[KNET  ] link: host: 2 link: 0 is down'
  const lines = endingOf([hang, link, 'corosync|[TOTEM ] A processor failed', lost, late, expired, routine])?.lines
  expect(lines?.map(({ at }) => at)).toEqual([0, 30, 40, 50, 60])
})
