// @vitest-environment happy-dom
import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { MeterWithPercent } from './graphics/Meter.tsx'

afterEach(cleanup)

const textOf = (isMinimum: boolean) =>
  render(<MeterWithPercent fraction={0.13} isMinimum={isMinimum} label="Used" />).container.textContent

test('a percentage that may be too low is shown as a minimum', () => {
  expect(textOf(true)).toMatch(/^≥13/)
  expect(textOf(false)).toMatch(/^13/)
})

test('less than one percent has only one sign', () => {
  expect(render(<MeterWithPercent fraction={0.004} isMinimum label="Used" />).container.textContent).toBe('<1%')
})
