import type { RestoreTestResult, RestoreTestRow } from '@steward/contracts'
import { decidingTest } from '@steward/verdicts'
import { formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { type StatusIconName, StatusLabel, type Tone } from '../../ui/index.ts'
import { useRestoreTests } from './use-restore-tests.ts'

/** Only a proven backup gets the check mark. */
const appearances: Readonly<Record<RestoreTestResult, { mark: StatusIconName; tone: Tone }>> = {
  proven: { mark: 'ok', tone: 'plain' },
  started: { mark: 'notice', tone: 'plain' },
  restored: { mark: 'notice', tone: 'plain' },
  failed: { mark: 'warn', tone: 'warn' },
  skipped: { mark: 'off', tone: 'plain' },
  unchecked: { mark: 'unknown', tone: 'unknown' },
}

/** `text` replaces the result's name. */
export function TestResultLabel({ test: { result }, text }: { test: RestoreTestRow; text?: string }) {
  const t = useT()
  return (
    <StatusLabel {...appearances[result]} wrap>
      {text ?? t(`restoreTests:result-${result}`)}
    </StatusLabel>
  )
}

/** A guest's last verdict in a table: the day if the backup was proven, and otherwise the result. */
export function TestedCell({ vmid }: { vmid: number }) {
  const { t, locale } = useLocale()
  const { data, testsOf } = useRestoreTests()
  if (!data) return null
  if (data.running?.vmid === vmid) return <StatusLabel mark="busy">{t('restoreTests:running')}</StatusLabel>
  const tests = testsOf(vmid)
  const test = decidingTest(tests) ?? tests[0]
  if (!test) return <span className="text-ink-3">{t('restoreTests:never')}</span>
  if (test.result !== 'proven') return <TestResultLabel test={test} />
  return <StatusLabel mark="ok">{formatDay(test.at, locale)}</StatusLabel>
}
