import { PveError } from '@steward/pve-client'
import { expect, test } from 'vitest'
import { createReportMemory } from './report-memory.ts'

const timeout = new PveError({ kind: 'node-unreachable', reason: 'Connection timed out', call: 'report', path: '' })
const report = '\n# findmnt --ascii\n/ /dev/sda1\n\n# cat /etc/pve/lxc/100.conf\nhostname: gone\n'
const replies: Record<string, unknown> = {
  '/cluster/resources': [{ vmid: 101, type: 'lxc', node: 'attic' }],
  '/nodes/{node}/lxc/{vmid}/config': { hostname: 'web' },
  '/nodes/{node}/lxc/{vmid}/snapshot': [],
}

test('after a timeout, the last report of the installation is reused for a while, with the current guests', async () => {
  let [nowMs, isSlow] = [0, false]
  async function get(path: string) {
    if (path.endsWith('/report') && isSlow) throw timeout
    return replies[path] ?? report
  }
  const memory = createReportMemory({ monotonic: () => nowMs })
  const read = (installation = 'second') => memory(Object({ get }), { node: 'attic', installation })
  const first = await read()
  isSlow = true
  await expect(read()).rejects.toBe(timeout)
  expect(await read()).toEqual({ ...first, files: { '/etc/pve/lxc/101.conf': 'hostname: web\n' }, isEarlier: true })
  await expect(read('third')).rejects.toBe(timeout)

  ;[nowMs, isSlow] = [11 * 60_000, false]
  expect(await read()).toEqual(first)
})
