import { expect, test } from 'vitest'
import { excerptOf } from './excerpt.ts'
import { parseGpuDevices } from './gpu-devices.ts'
import { earlierSettings } from './start-facts.ts'
import { readTaskLogEnds } from './task-log.ts'

test.each([
  [3, 3],
  [600, 600],
  [1_000_000, 1000],
])('of a log with %i lines, %i are read, including the last', async (total, count) => {
  const call = async (_: string, { start = 0, limit = 50 }) => ({
    total,
    data: Array.from({ length: Math.min(limit, total - start) }, (__, at) => ({ t: String(start + at + 1) })),
  })
  const lines = await readTaskLogEnds({ call } as never, 'UPID:pve:')
  expect([lines.length, new Set(lines).size, lines.at(-1)]).toEqual([count, count, String(total)])
})

test('an excerpt keeps a cause from the middle of a long log', () => {
  const progress = Array.from({ length: 400 }, (_, at) => `transferred ${at} MiB`)
  const cause = "bridge 'vmbr7' does not exist"
  const excerpt = excerptOf({ log: [...progress, cause, ...progress] })
  expect(excerpt).toContain(cause)
  expect(excerpt.length).toBeLessThan(60)
})

test('GPUs are those that the kernel has announced on PCI since the last boot', () => {
  const line = (source: string, device: string, minor: number) =>
    `Dec 29 08:45:01 cedar ${source}: [drm] Initialized ${device} on minor ${minor}`
  const intel = 'i915 1.6.0 20230929 for 0000:00:02.0'
  expect(
    parseGpuDevices([
      line('kernel', intel, 3),
      '-- Reboot --',
      line('kernel', 'simpledrm 1.0.0 for simple-framebuffer.0', 0),
      line('kernel', intel, 1),
      line('kernel[812]', intel, 2),
      line('sshd[9]: Invalid user kernel', intel, 2),
    ]),
  ).toEqual(['/dev/dri/card1'])
})

test('only changes since the last good start are reverted, to their oldest value and without disks', () => {
  const version = (after: number, key: string, from: string) => ({
    after,
    at: after + 1,
    changes: [{ key, from, to: 'x' }],
  })
  const versions = [
    version(90, 'memory', '2048'),
    version(80, 'scsi0', 'old:disk'),
    version(70, 'memory', '512'),
    version(40, 'cores', '1'),
  ]
  const goodStart = { type: 'qmstart', subject: '101', state: 'ok', startedAt: 50 }
  expect(earlierSettings(versions, { subject: '101', startedAt: 100 }, [goodStart as never])).toEqual({ memory: '512' })
})
