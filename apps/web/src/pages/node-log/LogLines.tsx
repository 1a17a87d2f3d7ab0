import { memo, type ReactNode, useLayoutEffect, useRef } from 'react'
import { formatClock, formatDay } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { cx, UntrustedText } from '../../ui/index.ts'
import type { ShownLine } from './use-log.ts'

type Props = { lines: readonly ShownLine[]; at: number | undefined; before: ReactNode; after: ReactNode }

/** Matches lines that indicate trouble, because PVE 8 does not report a line's priority. */
const trouble = /\b(error|fail(ed|ure)?|fatal|unable|timeout|timed out|out of memory|segfault|is down)\b/i

export const logFrameClass = 'h-[max(20rem,calc(100dvh-24.5rem))] rounded-md border border-line bg-sunk'

/** Opens at the chosen time or at the end, and stays at the end while lines arrive, unless the user has scrolled away. */
export function LogLines({ lines, at, before, after }: Props) {
  const { t, locale } = useLocale()
  const box = useRef<HTMLDivElement>(null)
  const marker = useRef<HTMLParagraphElement>(null)
  const seen = useRef<{ first: number | undefined; height: number; isAtEnd: boolean } | null>(null)
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return
    const { current: last } = seen
    const first = lines[0]?.id
    if (!last && marker.current) element.scrollTop = marker.current.offsetTop - element.clientHeight / 2
    else if (last?.first !== undefined && first !== undefined && first < last.first)
      element.scrollTop += element.scrollHeight - last.height
    else if (!last || (last.isAtEnd && at === undefined)) element.scrollTop = element.scrollHeight
    seen.current = { first, height: element.scrollHeight, isAtEnd: isAtEnd(element) }
  }, [lines, at])

  const found = at === undefined ? -1 : lines.findIndex((line) => line.at !== null && line.at >= at)
  const split = found < 0 ? lines.length : found
  const rows = (group: readonly ShownLine[]) => group.map((line) => <Line key={line.id} line={line} />)
  return (
    <div
      ref={box}
      role="log"
      aria-live="off"
      aria-label={t('nodeLog:title')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a box that scrolls must be reachable by keyboard
      tabIndex={0}
      className={cx(logFrameClass, 'relative overflow-y-auto py-2 text-xs [overflow-anchor:none]')}
      onScroll={({ currentTarget }) => {
        if (seen.current) seen.current.isAtEnd = isAtEnd(currentTarget)
      }}
    >
      {before}
      {rows(lines.slice(0, split))}
      {at !== undefined && (
        <p ref={marker} className="my-1 border-y border-accent bg-selected px-3 py-1 font-medium">
          {t('nodeLog:chosen', { time: `${formatDay(at, locale)} ${formatClock(at, true)}` })}
        </p>
      )}
      {rows(lines.slice(split))}
      {after}
    </div>
  )
}

const isAtEnd = ({ scrollHeight, scrollTop, clientHeight }: HTMLElement): boolean =>
  scrollHeight - scrollTop - clientHeight < 24

const Line = memo(function Line({ line: { at, source, text } }: { line: ShownLine }) {
  const { locale } = useLocale()
  return (
    <p
      className={cx(
        'border-s-3 px-2.5 py-px font-mono whitespace-pre-wrap hover:bg-hover max-sm:py-0.5 sm:ps-[calc(0.625rem+4ch)] sm:-indent-[4ch]',
        trouble.test(text) ? 'border-warn-fill' : 'border-transparent',
      )}
    >
      {at !== null && (
        <span className="text-ink-2 max-sm:block">
          {`${formatDay(at, locale)} ${formatClock(at, true)}  `}
          <UntrustedText text={source} max={60} />
          {'  '}
        </span>
      )}
      <UntrustedText text={text} max={3000} />
    </p>
  )
})
