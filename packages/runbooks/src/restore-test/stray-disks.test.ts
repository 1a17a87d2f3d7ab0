import { expect, test } from 'vitest'
import { backup } from '../testing/samples.ts'
import { readerFor } from '../testing/situation.ts'
import { findStrayDisks } from './stray-disks.ts'

test.each([
  ['a copy', 999_000_001, false, ['fast:vm-999000001-disk-1']],
  ['a copy on a shared storage', 999_000_001, true, []],
  ['another guest', 101, false, []],
])('the unattached disks that are removed with %s', async (_, vmid, shared, expected) => {
  const disks = [0, 1].map((index) => backup(1, { vmid, volid: `fast:vm-${vmid}-disk-${index}` }))
  const pve = readerFor({ fast: { shared }, 'storage.files': ({ storage }) => (storage === 'fast' ? disks : []) })
  const guest = { vmid, name: `VM ${vmid}`, node: 'alder', kind: 'qemu' }
  expect(await findStrayDisks(guest as never, { scsi0: `fast:vm-${vmid}-disk-0` }, pve)).toEqual(expected)
})
