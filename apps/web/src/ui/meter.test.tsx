// @vitest-environment happy-dom
import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { MeterPair } from './Meter.tsx'

afterEach(cleanup)

const textOf = (isMinimum: boolean) =>
  render(<MeterPair fraction={0.13} isMinimum={isMinimum} label="Used" />).container.textContent

test('a percentage that may be too low is shown as a minimum', () => {
  expect(textOf(true)).toMatch(/^≥13/)
  expect(textOf(false)).toMatch(/^13/)
})
