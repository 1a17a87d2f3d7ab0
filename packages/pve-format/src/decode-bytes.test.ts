import { expect, test } from 'vitest'
import { decodeBytes } from './decode-bytes.ts'

test.each([
  ['/mnt/B\u00C3\u00BCcher 100%', '/mnt/Bücher 100%'],
  ['\u00E7\u0094\u00B5\u00E5\u00BD\u00B1', '电影'],
  ['Bücher, 电影', 'Bücher, 电影'],
])('decodes %j', (sent, text) => {
  expect(decodeBytes(sent)).toBe(text)
})
