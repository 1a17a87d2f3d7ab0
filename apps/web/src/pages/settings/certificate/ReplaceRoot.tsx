import { type RootFile, rootFilePath } from '@steward/contracts'
import { api, absoluteUrlOf } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { ConfirmDialog } from '../ConfirmDialog.tsx'

/** Replaces the root certificate. `file`: the format in which this device needs the new one. */
export function ReplaceRootCertificate({ file }: { file: RootFile }) {
  const t = useT()
  return (
    <ConfirmDialog
      label={t('certificate:replace')}
      title={t('certificate:replaceAsk')}
      lead={t('certificate:replaceLead')}
      act={async () => {
        await api.replaceRoot()
        // The browser will warn about the new certificate. Open an API URL, which the service worker does not serve
        // from its cache.
        location.assign(absoluteUrlOf(rootFilePath(file)))
      }}
    />
  )
}
