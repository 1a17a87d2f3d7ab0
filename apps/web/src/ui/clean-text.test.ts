import { expect, test } from 'vitest'
import { cleanText, truncateAtWord } from './clean-text.ts'

test('ordinary names stay as they are', () => {
  expect(cleanText('web-01 客户机 é', 100)).toEqual({
    segments: [{ text: 'web-01 客户机 é', hidden: false }],
    cut: false,
    plain: 'web-01 客户机 é',
  })
})

test('direction and control characters are shown, not obeyed', () => {
  expect(cleanText('a\u202eb\u0007', 100).segments).toEqual([
    { text: 'a', hidden: false },
    { text: 'U+202E', hidden: true },
    { text: 'b', hidden: false },
    { text: 'U+0007', hidden: true },
  ])
})

test('long texts are truncated and stacked accents are limited', () => {
  expect(cleanText('x'.repeat(300), 200)).toMatchObject({ cut: true, plain: 'x'.repeat(200) })
  expect(cleanText(`e${'\u0301'.repeat(40)}`, 200).plain).toBe(`e${'\u0301'.repeat(3)}`)
})

test('a shortened sentence ends with a whole word and an ellipsis', () => {
  expect(truncateAtWord('Either disable in VM configuration or enable in BIOS', 30)).toBe('Either disable in VM…')
  expect(truncateAtWord('x'.repeat(40), 30)).toBe(`${'x'.repeat(30)}…`)
  expect(truncateAtWord('short enough', 30)).toBe('short enough')
})

test('a path that PVE sends byte by byte is decoded before hidden characters are looked for', () => {
  expect(cleanText('/mnt/\u00E7\u0094\u00B5\u00E2\u0080\u00AE', 20).plain).toBe('/mnt/电U+202E')
})
