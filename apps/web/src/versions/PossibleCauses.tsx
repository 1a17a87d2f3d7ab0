import { apiQuery, useNow } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { loadVersionStrings, useT } from '../messages/index.ts'
import { Disclosure, Entries, WithLazyStrings } from '../ui/index.ts'
import { ChangeInWords } from './ChangeInWords.tsx'
import { changesBefore } from './changes-before.ts'
import { useFreshVersionsQuery } from './use-fresh.ts'
import { VersionEntry } from './VersionEntry.tsx'

type Props = {
  /** `guest/101`, `node/pve1`, `storage/nas` or `cluster`. */
  about: string
  /** Limits the changes to those that can cause a problem of this rule. */
  rule?: string | undefined
  /** When the trouble began. null: unknown, so the latest changes are shown. */
  since: number | null
}

export const PossibleCauses = (props: Props) => (
  <WithLazyStrings load={loadVersionStrings} fallback={null}>
    <Found {...props} />
  </WithLazyStrings>
)

/** How far back to search: a change made in the evening often only shows at the next start or backup. */
const oneDay = 86_400
const maxShown = 3

function Found({ about, rule, since }: Props) {
  const t = useT()
  const now = useNow()
  const cluster = useClusterId()
  const { data } = useFreshVersionsQuery((fresh) =>
    apiQuery('listVersions', { params: { cluster }, query: { about, ...(rule && { rule }), ...fresh } }),
  )
  const entries = changesBefore(data?.versions ?? [], since ?? now, oneDay).map((version) => (
    <VersionEntry key={version.id} version={version} named={`${version.kind}/${version.subject}` !== about}>
      <ChangeInWords version={version} limit={3} />
    </VersionEntry>
  ))
  if (entries.length === 0) return null
  return (
    <div className="grid gap-2">
      <p className="text-sm font-medium">{t(since === null ? 'versions:changedLately' : 'versions:changedBefore')}</p>
      <Entries>{entries.slice(0, maxShown)}</Entries>
      {entries.length > maxShown && (
        <Disclosure summary={t('versions:more', { count: entries.length - maxShown })}>
          <Entries>{entries.slice(maxShown)}</Entries>
        </Disclosure>
      )}
    </div>
  )
}
