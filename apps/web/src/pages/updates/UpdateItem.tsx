import type { ChangelogExcerpt } from '@steward/pve-format'
import { useT } from '../../messages/index.ts'
import { Badge, Disclosure, sanitizeInlineName, UntrustedText, Tag } from '../../ui/index.ts'
import type { MergedUpdate } from './merge-updates.ts'

type Props = { update: MergedUpdate; news: ChangelogExcerpt | null | undefined; everywhere: boolean }

/** One package update: the vulnerabilities it fixes, its other changes, and the old and new version. */
export function UpdateItem({ update: { name, title, from, to, nodes, kernel }, news, everywhere }: Props) {
  const t = useT()
  const fixes = news?.fixes ?? []
  return (
    <li className="grid gap-x-6 gap-y-1 border-t border-line py-2.5 first:border-t-0 first:pt-0 sm:grid-cols-[minmax(0,1fr)_auto]">
      <div className="min-w-0">
        <p className="flex flex-wrap items-center gap-2">
          <span className="font-medium wrap-anywhere">
            <UntrustedText text={name} max={80} />
          </span>
          {fixes.length > 0 && <Badge kind="warn">{t('updates:security')}</Badge>}
          {kernel && <Badge kind="notice">{t('updates:reboot')}</Badge>}
          {!everywhere && nodes.map((node) => <Tag key={node} text={node} />)}
        </p>
        <p className="text-sm text-ink-2">
          <UntrustedText text={title} max={120} />
        </p>
        {fixes.length > 0 && (
          <p className="text-sm">
            {t('updates:fixes', { ids: sanitizeInlineName(fixes.slice(0, 6).join(', '), 140) })}
          </p>
        )}
        {news === null && <p className="text-sm text-ink-3">{t('updates:noChangelog')}</p>}
        {news && news.lines.length > 0 && (
          <Disclosure summary={t('updates:changes')}>
            <ul className="text-sm text-ink-2">
              {news.lines.map((line, at) => (
                // oxlint-disable-next-line react/no-array-index-key -- lines may be the same; they keep their places
                <li key={at}>
                  <UntrustedText text={line} max={300} />
                </li>
              ))}
            </ul>
          </Disclosure>
        )}
      </div>
      <p className="font-mono text-xs text-ink-2 sm:pt-1 sm:text-end">
        {from === undefined ? t('updates:new') : <UntrustedText text={from} max={40} />}
        {' → '}
        {to.map((version) => (
          <span key={version}>
            <UntrustedText text={version} max={40} />{' '}
          </span>
        ))}
      </p>
    </li>
  )
}
