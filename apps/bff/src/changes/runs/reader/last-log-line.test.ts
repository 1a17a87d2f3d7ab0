import { expect, test } from 'vitest'
import { readLastLogLine } from './last-log-line.ts'

test('finds the error of pve-cluster, which logs as pmxcfs', async () => {
  const output = 'alder pmxcfs[7]: Unable to resolve node name\nalder systemd[1]: Failed to start pve-cluster.service'
  const shell = async () => ({ node: 'alder', status: 0, output, digest: '' })
  expect(await readLastLogLine({ api: {} as never, shell, node: 'alder', service: 'pve-cluster' })).toBe(
    'Unable to resolve node name',
  )
})
