import type { GuestRow } from '@steward/contracts'
import { useT } from '../messages/index.ts'
import { cx, Icon } from '../ui/index.ts'

/** The server sends links in their standard form, in which the host is ASCII and ends at the first slash. */
export const linkHostOf = (link: string): string => link.split('/')[2] ?? link

const variants = {
  plain: 'gap-1.5 text-ink-2 hover:text-accent hover:underline',
  accent: 'link-action gap-1.5',
  /** Shows only the arrow icon. */
  icon: 'size-control justify-center rounded-md hover:bg-hover',
}

type Props = { guest: Pick<GuestRow, 'webPage'>; variant?: keyof typeof variants }

/** The confirmed link to a guest's web page, or nothing. */
export function GuestWebLink({ guest: { webPage }, variant = 'plain' }: Props) {
  const t = useT()
  if (webPage === null) return null
  const host = linkHostOf(webPage)
  return (
    <a
      href={webPage}
      target="_blank"
      rel="noopener noreferrer"
      title={webPage}
      aria-label={t('addresses:open', { host })}
      data-apart
      className={cx('tap relative inline-flex max-w-full min-w-0 items-center align-middle', variants[variant])}
    >
      {variant !== 'icon' && <span className="truncate">{host}</span>}
      <span className="shrink-0 text-accent">
        <Icon name="web" size={variant === 'icon' ? 20 : 14} />
      </span>
    </a>
  )
}
