import type { RestoreTestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { apiQuery } from '../../api/index.ts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runLabel, translateRunMessage } from '../../runs/index.ts'
import { Button, Dialog, Disclosure } from '../../ui/index.ts'
import { TestResultLabel } from './TestResult.tsx'

/** What a guest's tests have seen, newest first. */
export function TestDetails({ name, tests: [last, ...earlier] }: { name: string; tests: readonly RestoreTestRow[] }) {
  const { t, locale } = useLocale()
  if (!last) return null
  const says = translateRunMessage(t, last.says)
  // These messages begin with the result, which is not said twice.
  const namesResult = last.says.key.startsWith('restore-test.result-')
  return (
    <div className="grid grid-cols-1 gap-1 py-1">
      {!namesResult && <TestResultLabel test={last} />}
      <TestLine name={name} test={last}>
        {namesResult ? <TestResultLabel test={last} text={says} /> : <span className="text-xs text-ink-2">{says}</span>}
      </TestLine>
      {earlier.length > 0 && (
        <Disclosure summary={<span className="text-xs">{t('restoreTests:earlier', { count: earlier.length })}</span>}>
          {earlier.map((test) => (
            <TestLine key={test.id} name={name} test={test}>
              <span className="text-xs text-ink-2">
                {formatDateTime(test.at, locale)} · {translateRunMessage(t, test.says)}
              </span>
            </TestLine>
          ))}
        </Disclosure>
      )}
    </div>
  )
}

function TestLine({ name, test, children }: { name: string; test: RestoreTestRow; children: ReactNode }) {
  const t = useT()
  const cluster = useClusterId()
  const [isOpen, setOpen] = useState(false)
  return (
    <p className="relative z-1 flex flex-wrap items-baseline gap-x-3">
      <span className="min-w-0 wrap-anywhere">{children}</span>
      {test.run !== null && (
        <Link {...paths.run(cluster, test.run)} className="link tap text-xs">
          {runLabel(test.run)}
        </Link>
      )}
      {test.hasScreenshot && (
        <button type="button" className="link tap text-xs" onClick={() => setOpen(true)}>
          {t('restoreTests:screenshot')}
        </button>
      )}
      {isOpen && <Screenshot name={name} test={test.id} onClose={() => setOpen(false)} />}
    </p>
  )
}

function Screenshot({ name, test, onClose }: { name: string; test: number; onClose: () => void }) {
  const t = useT()
  const params = { cluster: useClusterId(), test: String(test) }
  const query = useQuery({ ...apiQuery('readRestoreTestScreenshot', { params }), gcTime: 0 })
  const title = t('restoreTests:screenshotOf', { name })
  return (
    <Dialog open onClose={onClose} title={title}>
      <QueryBoundary query={query}>
        {(data) => <img src={`data:image/png;base64,${data.png}`} alt={title} className="w-full" />}
      </QueryBoundary>
      <Button onClick={onClose}>{t('close')}</Button>
    </Dialog>
  )
}
