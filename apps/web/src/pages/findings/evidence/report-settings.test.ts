import { expect, test } from 'vitest'
import { reportedSettings } from './report-settings.ts'

test('a report has the technical settings, and nothing that users wrote freely', () => {
  const lxc = [
    ['lxc.idmap', 'u 0 100000 1000'],
    ['lxc.environment', 'KEY=1'],
    ['lxc.idmap', 'u 1000 1000 1'],
  ]
  expect(reportedSettings({ memory: 512, hostname: 'tax', description: 'x', env: 'KEY=1', args: '-x', lxc })).toEqual([
    'lxc.idmap: u 0 100000 1000',
    'lxc.idmap: u 1000 1000 1',
    'memory: 512',
  ])
})
