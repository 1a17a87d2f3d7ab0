import { isDiskKey, isNetworkKey, parseProperty, parseUpid, printProperty, printUpid } from '@steward/pve-format'
import { describe, expect, test } from 'vitest'
import { recordedReads, pathParamsOf } from './testing/recordings.ts'

/** Whether an option's value is a property string. All others are plain strings and numbers. */
const hasParts = (key: string) =>
  isDiskKey(key) ||
  isNetworkKey(key) ||
  /^(agent|boot|cpu|features|ipconfig\d+|hostpci\d+|smbios1|startup|usb\d+|vga|meta|rng0)$/.test(key)

const textsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(textsIn)
      : []

describe('formats', () => {
  test('every configuration survives a round trip', () => {
    const values = recordedReads
      .filter(
        (recording) => pathParamsOf('qemuConfig', recording) !== null || pathParamsOf('lxcConfig', recording) !== null,
      )
      .flatMap(({ body }) => Object.entries(body?.data ?? {}))
      .flatMap(([key, value]) => (hasParts(key) && typeof value === 'string' ? [value] : []))
    expect(values.length).toBeGreaterThan(50)
    expect(values.map((value) => printProperty(parseProperty(value)))).toEqual(values)
  })

  test('every task ID survives a round trip', () => {
    const ids = recordedReads
      .flatMap(({ body }) => textsIn(body?.data))
      .filter((text) => text.startsWith('UPID:') && text.endsWith(':'))
    expect(ids.length).toBeGreaterThan(50)
    for (const id of ids) {
      const parts = parseUpid(id)
      expect(parts && printUpid(parts), id).toBe(id)
    }
  })
})
