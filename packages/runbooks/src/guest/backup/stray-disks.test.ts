import { expect, test } from 'vitest'
import { backup } from '../../testing/samples.ts'
import { readerFor } from '../../testing/situation.ts'
import { findStrayDisks } from './stray-disks.ts'

const stray = 'fast:vm-999000001-disk-1'
const logged = `new volume ID is '${stray}'`

test.each<[string, { vmid?: number; shared?: boolean; log?: string; outcome?: 'failed' }, string[], string[]]>([
  ['a copy', { shared: false }, [stray], []],
  ['a copy whose restore has logged it on a shared storage', { log: logged }, [stray], []],
  ['a copy whose log is lost', {}, [], [stray]],
  ['a copy whose log names another disk', { log: `new volume ID is '${stray}0'` }, [], [stray]],
  ['a copy whose restore has cleaned up', { log: logged, outcome: 'failed' }, [], [stray]],
  ['another guest', { vmid: 101, shared: false }, [], []],
])('an unattached disk of %s is removed only if it is its own', async (_, given, strayDisks, uncertainDisks) => {
  const { vmid = 999_000_001, shared = true, log = '', outcome = 'lost' } = given
  const disks = [0, 1].map((index) => backup(1, { vmid, volid: `fast:vm-${vmid}-disk-${index}` }))
  const pve = readerFor({
    fast: { shared },
    'storage.files': ({ storage }) => (storage === 'fast' ? disks : []),
    'guest.lastTask': { upid: 'u', type: 'qmrestore', id: '', user: '', startedAt: 0 },
    'task.end': { outcome, words: '', warnings: 0 },
    'task.log': [log],
  })
  const guest = { vmid, name: `VM ${vmid}`, node: 'alder', kind: 'qemu' }
  expect(await findStrayDisks(guest as never, { scsi0: `fast:vm-${vmid}-disk-0` }, pve)).toEqual({
    strayDisks,
    uncertainDisks,
  })
})
