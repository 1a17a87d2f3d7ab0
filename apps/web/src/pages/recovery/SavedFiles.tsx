import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { useState } from 'react'
import { Disclosure, FoldedSection, Notice, sanitizeInlineName, SelectField } from '../../ui/index.ts'

type Props = { node: string; savedAt: number }

export function SavedFiles(props: Props) {
  const t = useT()
  return (
    <FoldedSection label={t('recovery:files')} small={t('recovery:filesSmall')}>
      <Files key={props.savedAt} {...props} />
    </FoldedSection>
  )
}

function Files({ node, savedAt: newest }: Props) {
  const { t, locale } = useLocale()
  const params = { cluster: useClusterId(), node }
  const [savedAt, setSavedAt] = useState(newest)
  const status = useQuery(apiQuery('listSavedSettings', { params })).data
  const query = useQuery(apiQuery('readSavedSettings', { params, query: { savedAt } }))
  const { data } = query
  return (
    <div className="grid grid-cols-1 gap-2">
      <div className="max-w-96">
        <SelectField
          label={t('recovery:copyOf')}
          value={savedAt}
          onChange={({ target }) => setSavedAt(Number(target.value))}
        >
          {status?.copies.map((copy) => (
            <option key={copy.savedAt} value={copy.savedAt}>
              {t(copy.installation === status.installation ? 'recovery:present' : 'recovery:former', {
                time: formatDateTime(copy.savedAt, locale),
              })}
            </option>
          ))}
        </SelectField>
      </div>
      <QueryBoundary query={query} rows={4} />
      {data && data.unread.length > 0 && (
        <Notice tone="warn">{t('recovery:unread', { names: sanitizeInlineName(data.unread.join(', '), 600) })}</Notice>
      )}
      {Object.entries(data?.files ?? {}).map(([path, text]) => (
        <Disclosure
          key={path}
          summary={<span className="font-mono wrap-anywhere">{sanitizeInlineName(path, 200)}</span>}
        >
          <pre className="rounded-md bg-sunk p-3 font-mono text-xs wrap-anywhere whitespace-pre-wrap">{text}</pre>
        </Disclosure>
      ))}
    </div>
  )
}
