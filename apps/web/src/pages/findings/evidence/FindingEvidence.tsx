import type { FindingRow } from '@steward/contracts'
import { useState } from 'react'
import { useNow } from '../../../api/index.ts'
import { useCluster } from '../../../cluster/index.ts'
import { formatClock, formatDateTime } from '../../../format/index.ts'
import { evidenceLabels, loadHelpStrings, useLocale } from '../../../messages/index.ts'
import { Button, CheckField, KeyValues, UntrustedText, saveAs } from '../../../ui/index.ts'
import { evidenceAsJson, evidenceAsText } from './evidence-export.ts'

/** Evidence is text, so a time is known by its name. The export keeps the Unix seconds. */
const isTime = (what: string, value: string) =>
  /\b(since|at|started|time|expire|notafter)$/.test(what) && /^\d{10}(\.\d+)?$/.test(value)

/** The exact values and calls that a finding is based on, with an export for a forum post. */
export function FindingEvidence({ row }: { row: FindingRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return (
    <div>
      <p className="text-sm font-medium">{t('findings:evidence')}</p>
      <div className="mt-1 mb-3">
        <KeyValues
          rows={row.evidence.map(({ what, value, call, readAt }) => ({
            label: evidenceLabels[locale](what),
            value: (
              <>
                <UntrustedText
                  text={isTime(what, value) ? formatDateTime(Number(value), locale, now) : value}
                  max={300}
                  mono
                />
                <span className="block text-xs text-ink-3">
                  <code>{call}</code> {readAt !== null && formatClock(readAt, true)}
                </span>
              </>
            ),
          }))}
        />
      </div>
      <EvidenceExportButtons rows={[row]} name={row.rule} />
    </div>
  )
}

export function EvidenceExportButtons({ rows, name }: { rows: readonly FindingRow[]; name: string }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const cluster = useCluster()
  const [mask, setMask] = useState(true)
  const about = { version: cluster.clusterStatus?.version ?? null, at: Math.floor(now), mask }
  const saveText = async () => {
    await loadHelpStrings(locale)
    saveAs(`steward-${name}.txt`, evidenceAsText(t, rows, about))
  }
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button onClick={() => void saveText()}>{t('findings:bundle')}</Button>
      <Button onClick={() => saveAs(`steward-${name}.json`, evidenceAsJson(rows, about))}>
        {t('findings:bundleJson')}
      </Button>
      <CheckField label={t('findings:mask')} checked={mask} onChange={({ target }) => setMask(target.checked)} />
    </div>
  )
}
