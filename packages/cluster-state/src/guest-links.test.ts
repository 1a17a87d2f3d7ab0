import { expect, test } from 'vitest'
import { findSharedLinks, suggestWebPage } from './guest-links.ts'

test.each([
  [2, 'https://scripts.example.org/'],
  [3, null],
])('for a link in the notes of %d guests, %s is proposed', (length, proposed) => {
  const webPage = { written: null, likely: 'https://scripts.example.org/', usual: null }
  expect(suggestWebPage(webPage, undefined, findSharedLinks(Array.from({ length }, () => ({ webPage }))))).toBe(
    proposed,
  )
})
