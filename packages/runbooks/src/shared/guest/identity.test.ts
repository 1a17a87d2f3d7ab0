import { expect, test } from 'vitest'
import { guestFingerprint, identityIn, sharedIdentityProblem, matchesFingerprint } from './identity.ts'

const config = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', smbios1: 'uuid=11111111-2222-4333-8444-555555555555' }

test('a restored guest keeps nothing of its original’s identity', () => {
  const before = identityIn(config)
  expect(sharedIdentityProblem(config, before)).toMatchObject({ key: 'restore.same-mac' })
  const other = { ...config, net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0' }
  expect(sharedIdentityProblem(other, before)).toMatchObject({ key: 'restore.same-uuid' })
  expect(sharedIdentityProblem({ ...other, smbios1: 'uuid=22222222-2222-4333-8444-555555555555' }, before)).toBeNull()
  // A container has no UUID.
  const container = { rootfs: 'nas:1', net0: 'name=eth0,hwaddr=bc:24:11:00:00:01,bridge=vmbr0' }
  expect(sharedIdentityProblem(container, before)).toMatchObject({ key: 'restore.same-mac' })
})

test('a guest only counts as the one to remove if its identity and its disks are the same', () => {
  const values = { name: 'web', smbios1: 'uuid=1', scsi0: 'local-lvm:vm-101-disk-0,size=8G', memory: '512' }
  const doomed = guestFingerprint({ digest: 'x', values })
  expect(matchesFingerprint(doomed, { ...values, memory: '1024', lock: 'backup' })).toBe(true)
  expect(matchesFingerprint(doomed, { ...values, smbios1: 'uuid=2' })).toBe(false)
  expect(matchesFingerprint(doomed, { ...values, scsi1: 'local-lvm:vm-101-disk-1,size=8G' })).toBe(false)
})
