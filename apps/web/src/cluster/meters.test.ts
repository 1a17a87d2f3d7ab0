import { expect, test } from 'vitest'
import { meterAppearanceOf } from './meters.ts'

const limits = { storage: { warn: 85, critical: 95 }, cpu: { warn: 95, critical: null } }

test('a meter takes colour at the thresholds of its rule', () => {
  const tones = [0.849, 0.85, 0.949, 0.95, null].map((fraction) => meterAppearanceOf(limits, 'storage', fraction).tone)
  expect(tones).toEqual([undefined, 'warn', 'warn', 'critical', undefined])
  expect(meterAppearanceOf(limits, 'storage', 0.1).mark).toBe(0.85)
})

test('a meter is only red if its rule can be critical, and has no colour if the rule is disabled', () => {
  expect(meterAppearanceOf(limits, 'cpu', 1).tone).toBe('warn')
  expect(meterAppearanceOf(limits, 'memory', 1)).toEqual({ fraction: 1, tone: undefined, mark: undefined })
})
