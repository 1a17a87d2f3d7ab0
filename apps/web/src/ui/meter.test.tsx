import { cleanup, render } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { meterQuantity, MeterWithPercent } from './graphics/Meter.tsx'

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

test('a full storage cannot be any fuller', () => {
  expect(meterQuantity(1, true).value).toBe('100')
})
