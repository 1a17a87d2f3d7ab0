import { useT } from '../../messages/index.ts'
import { PageHead } from '../../ui/index.ts'

export function BackupsPage() {
  const t = useT()
  return <PageHead title={t('shell:backups')} />
}
