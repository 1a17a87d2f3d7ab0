import { expect, test } from 'vitest'
import { listOutdatedPins } from './pin-node.ts'

test('the images run the Node of package.json', () => {
  const files = listOutdatedPins().map(({ file }) => file)
  expect(files, 'Run: node tools/packaging/pin-node.ts').toEqual([])
})

test('an update of Node reaches every stage of both images, and pnpm', () => {
  const lines = listOutdatedPins('99.1.2').flatMap(({ text }) => text.match(/^(FROM|nodeVersion:) \S+/gm) ?? [])
  const base = 'FROM node:99.1.2-trixie-slim'
  expect(lines.toSorted()).toEqual([base, base, base, 'nodeVersion: 99.1.2'])
})
