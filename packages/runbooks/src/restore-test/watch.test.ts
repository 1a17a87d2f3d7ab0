import { expect, test } from 'vitest'
import { steadyServices } from './watch.ts'

const processes = (...names: string[]) => names.map((name, index) => ({ pid: index + 1, name }))

test('a system that is still booting has no services', () => {
  const booting = processes('systemd', 'systemd-journal', 'wait-online.sh', 'dhclient', 'sleep', 'bash')
  expect(steadyServices(booting, booting)).toEqual([])
})

test('the services of a stock template prove nothing', () => {
  const stock = processes('systemd', 'cron', 'sshd', 'master', 'qmgr', 'pickup', 'rsyslogd')
  expect(steadyServices(stock, stock)).toEqual([])
})

test('a service that keeps restarting does not count', () => {
  const before = processes('init', 'postgres', 'nginx')
  expect(steadyServices(before, [...before.slice(0, 2), { pid: 90, name: 'nginx' }])).toEqual(['postgres'])
})
