import type { SettingsCopy } from '@steward/contracts'
import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { stewardBackupOnNode } from './steward-backup-on-node.ts'

const isReported = (state: SettingsCopy['state']) =>
  subjectsOf(stewardBackupOnNode, { settingsCopy: testReading({ node: 'alder', state }) }).length > 0

test('reports saved settings of which no recent copy has left their node', () => {
  const states = ['elsewhere', 'share', 'download', 'outdated', 'none', 'unknown'] as const
  expect(states.filter(isReported)).toEqual(['outdated', 'none', 'unknown'])
})
