import type { PveReader } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { CallPausedError } from '../../pve/readers/scheduler/hang-guard.ts'
import { readGuestFile } from '../installations/guest-file.ts'
import { recordReplies } from './record-replies.ts'
import { isReportTooHeavy } from './without-report.ts'

function readerOf(config: object, snapshots: Record<string, object> = {}): Pick<PveReader, 'get'> {
  const get = async (path: string, { snapshot }: { snapshot?: string }) =>
    path.endsWith('/snapshot')
      ? [...Object.keys(snapshots), 'current'].map((name) => ({ name }))
      : snapshot
        ? snapshots[snapshot]
        : config
  return Object({ get })
}
const guest = { node: 'attic', kind: 'lxc', vmid: 101 } as const

test('a file has the notes, raw lines and snapshots', async () => {
  const lxc = [
    ['lxc.idmap', 'u 0 100000 5'],
    ['lxc.idmap', 'g 0 100000 5'],
  ]
  const pve = readerOf(
    { parent: 'before', hostname: 'web', description: 'Größe: 50%\n\nend\n', lxc, digest: 'a' },
    { before: { snaptime: '7', digest: 'a' } },
  )
  expect(await readGuestFile(pve, guest, { earlier: 'hostname: old\n', seesSecrets: false })).toBe(
    '#Gr%C3%B6%C3%9Fe%3A 50%25\n#\n#end\nhostname: web\nparent: before\n' +
      'lxc.idmap: u 0 100000 5\nlxc.idmap: g 0 100000 5\n\n[before]\nsnaptime: 7\n',
  )
})

test('a hidden password is redacted, unless the earlier file is still the same', async () => {
  const earlier = 'cipassword: hash\n'
  const pve = readerOf({ cipassword: '**********', digest: 'a28353442a7634863732ad6d56f71e608a8ca595' })
  expect(await readGuestFile(pve, guest, { earlier, seesSecrets: false })).toBe(earlier)
  expect(await readGuestFile(pve, guest, { earlier: 'cipassword: other\n', seesSecrets: false })).toBe(
    'cipassword: <redacted>\n',
  )
})

test('an environment that is not shown has not been removed, unless the reader may see it', async () => {
  const earlier = 'lxc.environment.runtime: TZ=UTC\n'
  const read = (seesSecrets: boolean) => readGuestFile(readerOf({ memory: 1 }), guest, { earlier, seesSecrets })
  expect(await read(false)).toBe('memory: 1\nlxc.environment.runtime: TZ=<redacted>\n')
  expect(await read(true)).toBe('memory: 1\n')
})

test('slow calls that pause after a report has timed out do not stop a save', async () => {
  const paused = new CallPausedError({
    node: 'attic',
    about: 'storage',
    at: 0,
    tries: 1,
    movedAt: null,
    wasBusy: false,
  })
  expect(isReportTooHeavy(paused)).toBe(true)
  const key = '/nodes/{node}/disks/lvm?node=attic'
  const recorded = await recordReplies(
    { get: () => Promise.reject(paused), may: () => true },
    (pve) => [() => pve.get('/nodes/{node}/disks/lvm', { node: 'attic' })],
    { [key]: 'earlier' },
  )
  expect(recorded).toEqual({ replies: { [key]: 'earlier' }, unread: [key] })
})
