import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { oldestBrowsers } from '../../apps/web/browsers.ts'
import { unsupportedInScript } from './scripts.ts'
import { unsupportedInStyles } from './styles.ts'

test.each([
  ['a?.b', expect.stringContaining('syntax newer than ES2019')],
  ['AbortSignal.any([])', 'AbortSignal.any'],
  ['new ResizeObserver(a)', 'ResizeObserver'],
  ['window.structuredClone(a)', 'window.structuredClone'],
  ['new Intl.RelativeTimeFormat()', 'Intl.RelativeTimeFormat'],
  ['Object.fromEntries(a)', 'Object.fromEntries'],
  ['crypto.randomUUID()', 'crypto.randomUUID'],
  ['a.replaceAll(b, c)', '.replaceAll()'],
  ['a.at(-1)', '.at()'],
  ['a.showModal()', '.showModal()'],
  ['a.values().map(b)', 'Iterator.map'],
  ['RegExp(`(?<=a)b`)', 'RegExp lookbehind_assertion'],
])('the script %s is too new for the board', (code, feature) => {
  expect(unsupportedInScript(code, oldestBrowsers.board, 2019)).toEqual([feature])
})

test.each([
  ['a{display:flex;gap:1px}', 'gap outside a grid'],
  ['a{width:clamp(1px,2vw,3px)}', 'clamp()'],
  ['a{--b:oklch(0 0 0)}', 'oklch()'],
  ['a{height:1dvh}', 'dvh'],
  ['a{inset:0}', 'inset'],
  ['a{overflow-wrap:anywhere}', 'overflow-wrap: anywhere'],
  ['a:focus-visible{top:0}', ':focus-visible'],
  ['@layer a{b{top:0}}', '@layer'],
  ['@media (width<1px){a{top:0}}', '@media range'],
])('the style %s is too new for the board, but not for the console', (code, feature) => {
  expect(unsupportedInStyles(code, oldestBrowsers.board)).toEqual([feature])
  expect(unsupportedInStyles(code, oldestBrowsers.console)).toEqual([])
})

test('the console may use the features of Safari 16.4, but no later ones', () => {
  const script = 'Object.values(a).map(b)?.toSorted(); /(?<=a)b/; Map.groupBy(a, b); a.union(b)'
  expect(unsupportedInScript(script, oldestBrowsers.console, 2023)).toEqual(['Map.groupBy', '.union()'])
  expect(unsupportedInStyles('a{color:light-dark(red,blue)}', oldestBrowsers.console)).toEqual(['light-dark()'])
})

test.each(['README.md', 'README.zh-CN.md', 'apps/web/index.html'])('%s names the oldest browsers', (file) => {
  const text = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8').replaceAll(/\s+/g, ' ')
  for (const { safari, chrome } of Object.values(oldestBrowsers)) {
    expect(text).toContain(`Safari ${safari}`)
    expect(text).toContain(`Chrome ${chrome}`)
  }
})
