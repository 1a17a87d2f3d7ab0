import type { Board } from '@steward/contracts'
import { translatorOf, type Translate } from '@steward/messages'
import { boardStrings } from './messages/index.ts'

export type BoardT = Translate<typeof boardStrings.en>

export const boardTranslator = (locale: Board['locale']): BoardT => translatorOf(boardStrings, locale)

const dayMs = 86_400_000
export const daysAgo = (date: Date): number =>
  Math.round((new Date().setHours(0, 0, 0, 0) - new Date(date).setHours(0, 0, 0, 0)) / dayMs)

/** Formats a time: only the clock for today, with the weekday for nearby days, and otherwise with the date. */
export function formatBoardTime(at: number, locale: Board['locale']): string {
  const date = new Date(at * 1000)
  const days = daysAgo(date)
  const format: Intl.DateTimeFormatOptions = { hour: 'numeric', minute: '2-digit' }
  if (days === 0) return date.toLocaleString(locale, format)
  const isNear = Math.abs(days) < 7
  return date.toLocaleString(locale, isNear ? { weekday: 'long', ...format } : { day: 'numeric', month: 'long' })
}
