import type { EvidenceLine, Explanation } from '@steward/contracts'
import { capitalize } from '@steward/messages'
import { parseUpid } from '@steward/pve-format'
import { Link } from '@tanstack/react-router'
import { useNow } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { formatClock, formatDateTime } from '../format/index.ts'
import { useLocale } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { sanitizeInlineName, Section, UntrustedText } from '../ui/index.ts'

/** The lines that prove a cause, or the last relevant ones, with a link to their log. */
export function Evidence({ lines, source, isLogHidden }: Pick<Explanation, 'lines' | 'source' | 'isLogHidden'>) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  // A cause that was measured has no log.
  if (lines.length === 0 && !source && !isLogHidden) return null
  const node = sanitizeInlineName(source?.node ?? '')
  const at = source?.kind === 'task' ? parseUpid(source.upid)?.starttime : source?.at
  const link =
    source?.kind === 'task'
      ? paths.task(cluster, source.upid)
      : source && paths.nodeLog(cluster, source.node, { at: String(at) })
  return (
    <Section
      bare
      label={t('causes:evidence')}
      small={source && t(`causes:source-${source.kind}`, { node, time: formatDateTime(at ?? 0, locale, now) })}
      action={
        link && (
          <Link {...link} className="link-action tap">
            {t('causes:fullLog')}
          </Link>
        )
      }
    >
      {lines.length === 0 ? (
        <p className="text-sm text-ink-3">{t(source ? 'causes:noLines' : 'causes:logForbidden')}</p>
      ) : source?.kind === 'journal' ? (
        <Timeline lines={lines} />
      ) : (
        <div className="grid gap-1 rounded-md bg-sunk px-3.5 py-3 font-mono text-xs wrap-anywhere">
          {lines.map(({ text }) => (
            <p key={text}>
              <UntrustedText text={text} max={2100} />
            </p>
          ))}
        </div>
      )}
    </Section>
  )
}

function Timeline({ lines }: { lines: readonly EvidenceLine[] }) {
  const { locale } = useLocale()
  return (
    <ol className="text-sm">
      {lines.map(({ at, meaning, text }) => (
        <li
          key={`${at} ${text}`}
          className="grid grid-cols-[4.5rem_minmax(0,1fr)] items-baseline gap-x-4 border-t border-line py-2 md:grid-cols-[4.5rem_minmax(0,1fr)_minmax(0,2fr)]"
        >
          <time className="text-ink-3">{at !== undefined && formatClock(at, true)}</time>
          <span>{capitalize(meaning?.[locale] ?? '')}</span>
          <span className="font-mono text-xs wrap-anywhere text-ink-2 max-md:col-start-2">
            <UntrustedText text={text} max={600} />
          </span>
        </li>
      ))}
    </ol>
  )
}
