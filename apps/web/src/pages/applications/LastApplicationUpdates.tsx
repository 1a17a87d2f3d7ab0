import { useT } from '../../messages/index.ts'
import { LastUpdates } from '../guest-updates/index.ts'
import { ApplicationName } from './cells.tsx'
import { applicationKey } from './groups.ts'
import type { ApplicationList } from './use-applications.ts'

export function LastApplicationUpdates({ list: { lines } }: { list: ApplicationList }) {
  const t = useT()
  const rows = lines.flatMap((line) =>
    line.last ? [{ key: applicationKey(line), name: <ApplicationName line={line} />, last: line.last }] : [],
  )
  return <LastUpdates label={t('applications:lastUpdates')} head={t('applications:one')} rows={rows} />
}
