import { mirroredNode, usualNode, zfsParts } from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
import { layoutInputs } from '../../testing/disks.ts'
import { findingsOf } from '../../testing/inputs.ts'
import { bootMirrorIncomplete } from './boot-mirror-incomplete.ts'

test.each([
  ['a single boot disk', usualNode, []],
  ['two disks that boot', mirroredNode(), []],
  ['two EFI partitions, but no report', { ...mirroredNode(['uefi']), report: null }, []],
  ['an EFI partition without a boot loader', mirroredNode(['uefi']), ['disk-make-bootable']],
  ['a disk that ZFS fills', { ...mirroredNode(['uefi'], zfsParts), report: null }, ['zfs-disk-replace']],
])('a node with %s', (_, sources, repairs) => {
  const found = findingsOf(bootMirrorIncomplete, layoutInputs(sources))
  expect(found.map((problem) => repairsOf(bootMirrorIncomplete, problem)[0]?.runbook)).toEqual(repairs)
})
