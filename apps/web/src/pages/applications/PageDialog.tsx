import type { ApplicationRow } from '@steward/contracts'
import { WebPageForm } from '../../addresses/index.ts'
import { useT } from '../../messages/index.ts'
import { inline } from './names.ts'
import { useSaveSettings } from './use-save-settings.ts'

/** Adds, confirms, changes or removes an application's web page. */
export function PageDialog({ row, onClose }: { row: ApplicationRow; onClose: () => void }) {
  const t = useT()
  const submit = useSaveSettings(row, onClose)
  const isProposed = row.webPage === null && row.proposedPages.length > 0
  return (
    <WebPageForm
      title={t('webPage:title', { name: inline(row.name) })}
      lead={isProposed ? t('applications:pageProposed') : undefined}

      confirmed={row.webPage}
      proposals={row.proposedPages}
      hint={t('applications:pageHint')}
      placeholder="https://"
      submit={{ ...submit, run: (webPage) => submit.run({ webPage }) }}
      onClose={onClose}
    />
  )
}
