import type { FindingRow } from '@steward/contracts'
import { useCluster } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { CopyButton, WithHelpStrings } from '../../ui/index.ts'
import { evidenceAsText } from './evidence-export.ts'

/** Copies a problem with its log lines for a forum post. */
export const CopyReportButton = ({ row }: { row: FindingRow }) => (
  <WithHelpStrings rows={1}>
    <Report row={row} />
  </WithHelpStrings>
)

function Report({ row }: { row: FindingRow }) {
  const t = useT()
  const version = useCluster().clusterStatus?.version ?? null
  return (
    <div className="flex items-start justify-between gap-2 border-t border-line pt-2">
      <span>
        {t('causes:askForHelp')}
        <span className="block text-xs text-ink-3">{t('causes:reportHas')}</span>
      </span>
      <CopyButton link text={evidenceAsText(t, [row], { version, at: row.since, mask: true })} />
    </div>
  )
}
