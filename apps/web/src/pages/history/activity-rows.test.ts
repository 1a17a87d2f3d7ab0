import { expect, test } from 'vitest'
import { type ActivityRow, rowsWithUndo } from './activity-rows.ts'

const row = (key: string, id: string, state = 'succeeded') =>
  ({ key, run: { state, subject: { kind: 'guest', id } } }) as ActivityRow

test('only the last change of an object offers its undo', () => {
  const rows = [
    { key: 'backup' } as ActivityRow,
    row('new', '101'),
    row('failed', '102', 'failed'),
    row('old', '101'),
    row('before', '102'),
  ]
  expect(rowsWithUndo(rows).map(({ key }) => key)).toEqual(['new'])
})
