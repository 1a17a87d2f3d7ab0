import { expect, test } from 'vitest'
import { withLogPage } from './use-log.ts'

const page = (texts: string[], earlier: string | null, later: string | null) => ({
  lines: texts.map((text) => ({ at: 1, source: 'cron', text })),
  earlier,
  later,
  hasLater: false,
})

test('a page at one end keeps the ids of the lines and the position at the other end', () => {
  const first = withLogPage(null, page(['b'], 'before b', 'after b'), 'later')
  const log = withLogPage(
    withLogPage(first, page(['a'], 'before a', null), 'earlier'),
    page(['c'], null, 'after c'),
    'later',
  )
  expect(log.lines.map(({ id, text }) => `${id}${text}`)).toEqual(['-1a', '0b', '1c'])
  expect(log).toMatchObject({ earlier: 'before a', later: 'after c', isTrimmed: false })
})

test('a log that keeps growing drops its oldest lines, and no longer offers a page that would leave a gap', () => {
  const first = withLogPage(null, page(['old'], 'before', 'after'), 'later')
  const log = withLogPage(first, page(Array.from({ length: 5000 }, String), null, 'after'), 'later')
  expect(log.lines).toHaveLength(5000)
  expect(log).toMatchObject({ earlier: null, isTrimmed: true })
})
