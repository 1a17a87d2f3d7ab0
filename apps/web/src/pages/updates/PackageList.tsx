import type { ReactNode } from 'react'
import { useT } from '../../messages/index.ts'
import { Loading, Section } from '../../ui/index.ts'
import { sortUpdatesByImportance } from './merge-updates.ts'
import { UpdateItem } from './UpdateItem.tsx'
import { describeEmptyUpdateList, type Updates } from './use-updates.ts'

export function PackageList({ found, action }: { found: Updates; action?: ReactNode }) {
  const t = useT()
  const { updates, news, isLoading } = found
  return (
    <Section label={t('node:pending')} small={news.isReading ? t('updates:reading') : null} action={action}>
      {isLoading ? (
        <Loading rows={4} />
      ) : updates.length === 0 ? (
        <p className="text-sm text-ink-2">{describeEmptyUpdateList(found, t)}</p>
      ) : (
        <ul>
          {sortUpdatesByImportance(updates, ({ name }) => news.found.get(name) ?? undefined).map((update) => (
            <UpdateItem
              key={update.name}
              update={update}
              news={news.found.get(update.name)}
              everywhere={update.nodes.length === found.reportedBy.size}
            />
          ))}
        </ul>
      )}
    </Section>
  )
}
