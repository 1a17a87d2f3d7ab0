import { expect, test } from 'vitest'
import { findSharedLinks, mergeAddresses, suggestWebPage } from './guest-links.ts'

test.each([
  [2, 'https://scripts.example.org/'],
  [3, null],
])('for a link in the notes of %d guests, %s is proposed', (length, proposed) => {
  const webPage = { written: null, likely: 'https://scripts.example.org/', usual: null }
  expect(suggestWebPage(webPage, undefined, findSharedLinks(Array.from({ length }, () => ({ webPage }))))).toBe(
    proposed,
  )
})

test.each([
  [['10.0.0.9', '10.0.0.5'], '10.0.0.5'],
  [['10.0.0.9'], '10.0.0.9'],
  [['2001:db8::9'], '10.0.0.5'],
])('a guest configured as 10.0.0.5 that reports %j is shown as %s', (reported, shown) => {
  const all = mergeAddresses(
    [{ text: '10.0.0.5', toldAt: null }],
    reported.map((text) => ({ text, toldAt: 1 })),
  )
  expect(all[0]?.text).toBe(shown)
})
