import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { TextField } from './Field.tsx'

afterEach(cleanup)

test.each([
  [{ ascii: true }, '10.0'],
  [{ inputMode: 'numeric' }, '10.0'],
  [{ inputMode: 'numeric', type: 'password' }, '１０．０'],
  [{}, '１０．０'],
] as const)('a field with %j reports full-width digits as %s', (props, expected) => {
  const values: string[] = []
  render(<TextField label="Value" {...props} onChange={({ target }) => values.push(target.value)} />)
  fireEvent.change(screen.getByLabelText('Value'), { target: { value: '１０．０' } })
  expect(values).toEqual([expected])
})
