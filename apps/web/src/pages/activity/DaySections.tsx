import type { ReactNode } from 'react'
import { useTimeDerivedValue } from '../../api/index.ts'
import { daysBetween, formatDay } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'

const midnightOf = (time: number): number => new Date(time * 1000).setHours(0, 0, 0, 0) / 1000

type Props<Item> = { items: readonly Item[]; timeOf: (item: Item) => number; children: (items: Item[]) => ReactNode }

/** Sorted items under a heading for each day. */
export function DaySections<Item>({ items, timeOf, children }: Props<Item>) {
  const { t, locale } = useLocale()
  const today = useTimeDerivedValue(midnightOf)
  const nameOf = (day: number) =>
    [t('activity:today'), t('activity:yesterday')][daysBetween(day, today)] ??
    new Date(day * 1000).toLocaleDateString(locale, { weekday: 'long' })
  return [...Map.groupBy(items, (item) => midnightOf(timeOf(item)))].map(([day, ofDay]) => (
    <div key={day} className="pb-4">
      <h3 className="border-b border-line-2 py-1.5 text-sm font-medium">
        {nameOf(day)} <span className="ms-1.5 font-normal text-ink-3">{formatDay(day, locale, today)}</span>
      </h3>
      {children(ofDay)}
    </div>
  ))
}
