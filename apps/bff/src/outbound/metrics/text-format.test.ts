import { expect, test } from 'vitest'
import { serializeMetrics, lazySamples } from './text-format.ts'

test('a name with special characters stays one label, and unknown values have no sample', () => {
  const samples = [[{ name: 'a "b" \\ c\nd', id: '1' }, 2] as const, [{ id: '2' }, null] as const, [{}, 0] as const]
  expect([...serializeMetrics([{ name: 'x', help: 'what it is', samples }])].join('')).toBe(
    '# HELP x what it is\n# TYPE x gauge\nx{name="a \\"b\\" \\\\ c\\nd",id="1"} 2\nx 0\n\n',
  )
})

test('many samples come in small chunks, and are generated lazily', () => {
  const ids = Array.from({ length: 20_000 }, (_, index) => String(index))
  let made = 0
  const samples = lazySamples(ids, (id) => [{ id }, (made += 1)])
  const pieces = serializeMetrics([{ name: 'x', help: 'y', samples }])
  const first = String(pieces.next().value)
  expect(made).toBeLessThan(3000)
  const lines = ids.map((id, index) => `x{id="${id}"} ${index + 1}\n`)
  expect(first + [...pieces].join('')).toBe(`# HELP x y\n# TYPE x gauge\n${lines.join('')}\n`)
})
