import { expect, test } from 'vitest'
import { parseRows } from './rows.ts'

const same = (row: unknown) => row
const long = (count: number, text = 'x') =>
  Array.from({ length: count }, (_, id) => ({ id, text: `${text}${'y'.repeat(90)}`, list: [{ a: 1 }, { b: [2] }] }))

test('gives the same result as JSON.parse, whatever the strings contain', () => {
  for (const data of [[], [1], [{}], long(3), long(5000), long(3000, '},{'), long(3000, '"},{"'), long(3000, ']}')]) {
    const body = JSON.stringify({ data })
    const parsed = parseRows(body, same)
    if (parsed !== null) expect(parsed).toEqual({ data })
  }
  const flat = Array.from({ length: 5000 }, (_, id) => ({ id, text: 'a "guest", [], {}' }))
  expect(parseRows(JSON.stringify({ data: flat }), same)).toEqual({ data: flat })
})

test('leaves other replies to the normal parser', () => {
  for (const body of [
    '',
    '{"data":null}',
    '{"data":[1],"total":1}',
    '{"total":1,"data":[1]}',
    '{"data":[{]}',
    '{"data":[1,]}',
  ])
    expect(parseRows(body, same)).toBeNull()
})

test('each row can be replaced by an earlier one', () => {
  const known = { id: 7 }
  const keep = (row: unknown) => (JSON.stringify(row) === '{"id":7}' ? known : row)
  expect(parseRows('{"data":[{"id":6},{"id":7}]}', keep)?.data[1]).toBe(known)
})
