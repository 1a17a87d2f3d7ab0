import { expect, test } from 'vitest'
import { crumbsOf } from './backup-path.ts'

test('each directory keeps its own bytes, also if they are not UTF-8', () => {
  expect(crumbsOf(btoa('/root.pxar.didx/caf\xE9/\xE4\xB8\xAD'))).toEqual([
    { name: 'root.pxar.didx', path: btoa('/root.pxar.didx') },
    { name: 'caf\uFFFD', path: btoa('/root.pxar.didx/caf\xE9') },
    { name: '中', path: btoa('/root.pxar.didx/caf\xE9/\xE4\xB8\xAD') },
  ])
})
test('the top level and a mistyped address have no directories', () => {
  expect([crumbsOf(undefined), crumbsOf('%')]).toEqual([[], []])
})
