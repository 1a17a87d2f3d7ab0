import { expect, test } from 'vitest'
import { findingsOf, isolated, now } from '../../testing/inputs.ts'
import { haResetNode } from './ha-reset-node.ts'

const found = (more: object) => findingsOf(haResetNode, { observed: isolated('alder', { since: now - 4000, ...more }) })

test('names the guests and the change', () => {
  expect(found({ bootedAt: now - 10, run: 12 })).toMatchObject([
    { params: { names: 'photos', run: 12, context: 'change' } },
  ])
})

test('is silent before the boot, and an hour after it', () => {
  expect([...found({}), ...found({ bootedAt: now - 3600 })]).toEqual([])
})
