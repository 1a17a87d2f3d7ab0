import { expect, test } from 'vitest'
import { homeLab } from '../home-lab.ts'
import { withDemoHistory } from './home-lab-past.ts'

test.each([
  [16, 22],
  [2, 31],
  [0, 5],
])('at %i:%i, the home lab has 14 nights of finished backups at the hour of its job', (hours, minutes) => {
  const now = new Date(2026, 11, 26, hours, minutes).getTime() / 1000
  const backups = (withDemoHistory(homeLab({ pve: '9.2' }), now).tasks ?? []).filter(
    ({ type, node }) => type === 'vzdump' && node === 'birch',
  )
  expect(backups.map(({ age }) => new Date((now - age) * 1000).toTimeString().slice(0, 5))).toEqual(
    Array(14).fill('02:30'),
  )
  expect(backups.filter(({ age, duration = 0 }) => age < duration)).toEqual([])
})

test('no guest is up for longer than its node, or than since its last reboot', () => {
  const { guests = [], nodes, tasks = [] } = withDemoHistory(homeLab({ pve: '9.2' }), Date.now() / 1000)
  for (const { vmid, node, uptime } of guests) {
    const reboots = tasks.filter(({ id, type }) => id === String(vmid) && type.endsWith('reboot')).map(({ age }) => age)
    expect(uptime, String(vmid)).toBeLessThan(
      Math.min(nodes.find(({ name }) => name === node)?.uptime ?? 0, ...reboots),
    )
  }
})
