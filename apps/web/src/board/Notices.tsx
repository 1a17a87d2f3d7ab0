import type { BoardNotice, BoardView } from '@steward/contracts'
import { formatBoardTime, type BoardT } from './strings.ts'

type Props = Pick<BoardView, 'notices' | 'isMaintained' | 'locale'> & { t: BoardT }

/** Notices for the household: announcements, and a running change. */
export function Notices({ notices, isMaintained, locale, t }: Props) {
  if (notices.length === 0 && !isMaintained) return null
  return (
    <ul className="board-notices">
      {notices.map((notice) => (
        <li key={`${notice.text} ${notice.from}`}>
          {notice.text}
          <span className="board-muted"> {whenOf(notice, { locale, t })}</span>
        </li>
      ))}
      {isMaintained && <li>{t('maintained')}</li>}
    </ul>
  )
}

/** Formats a notice's period. The date is omitted for today, and the start once it has passed. */
function whenOf({ from, until }: BoardNotice, { locale, t }: Pick<Props, 'locale' | 't'>): string {
  const hasBegun = from === null || from <= Date.now() / 1000
  if (hasBegun) return until === null ? '' : t('until', { when: formatBoardTime(until, locale) })
  const start = formatBoardTime(from, locale)
  if (until === null) return start
  const isSameDay = new Date(from * 1000).toDateString() === new Date(until * 1000).toDateString()
  const end = isSameDay
    ? new Date(until * 1000).toLocaleTimeString(locale, { hour: 'numeric', minute: '2-digit' })
    : formatBoardTime(until, locale)
  return `${start} – ${end}`
}
