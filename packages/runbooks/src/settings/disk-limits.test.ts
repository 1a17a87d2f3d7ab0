import { parseProperty } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { withProperties } from '../guest/config/lines.ts'
import { diskLimitOptions } from './disk-limits.ts'

test.each([
  ['iops=5,mbps_rd=9', {}, 'iops=5,mbps_rd=9'],
  ['iops=5,mbps=9,mbps_max=20,bps_max_length=3', { mbpsRead: '50' }, 'iops=5,mbps_rd=50'],
  ['iops_rd=5,iops_wr=5', { iops: '100' }, 'iops=100'],
  ['mbps_wr=5,mbps_wr_max=20', { mbpsWrite: '10' }, 'mbps_wr=10,mbps_wr_max=20'],
  ['mbps_wr=5,mbps_wr_max=20', { mbpsWrite: '30' }, 'mbps_wr=30'],
  ['ssd=1,iops=5,iops_max=9,iops_max_length=2', { iops: null }, 'ssd=1'],
])('%s with %j becomes %s', (before, limits, after) => {
  const line = withProperties(before, diskLimitOptions(limits, parseProperty(before).options))
  expect(parseProperty(line)).toEqual(parseProperty(after))
})
