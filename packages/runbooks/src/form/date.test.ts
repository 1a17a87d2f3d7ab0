import { expect, test } from 'vitest'
import { formatDateInput, readDate } from './date.ts'

test.each(['2030-06-03', '2030/6/3', '2030年6月3日', '２０３０－０６－０３'])('%s is the end of that day', (text) => {
  expect(readDate(text)).toBe(new Date(2030, 5, 4).getTime() / 1000 - 1)
})

test.each(['2030-02-29', '2030-13-01', '3.6.2030', '2030-06', 'soon'])('%s is no date', (text) => {
  expect(readDate(text)).toBe(text)
})

test('every day of four years reads back as it was typed', () => {
  const days = Array.from({ length: 1461 }, (_, day) => new Date(Date.UTC(2028, 0, day)).toISOString().slice(0, 10))
  expect(days.map((day) => formatDateInput(Number(readDate(day))))).toEqual(days)
})
