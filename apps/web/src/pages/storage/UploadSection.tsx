import type { StorageRow } from '@steward/contracts'
import { lazy, Suspense } from 'react'
import { queryClient } from '../../api/index.ts'
import { useT } from '../../messages/index.ts'
import { Loading, Section } from '../../ui/index.ts'

const UploadForm = lazy(() => import('./UploadForm.tsx').then((module) => ({ default: module.UploadForm })))

/** The code for uploads is loaded when the button in the header is pressed. */
export function UploadSection({ row }: { row: StorageRow }) {
  const t = useT()
  return (
    <Section label={t('storage:upload')}>
      <Suspense fallback={<Loading rows={2} />}>
        <UploadForm row={row} onDone={() => void queryClient.invalidateQueries({ queryKey: ['pve'] })} />
      </Suspense>
    </Section>
  )
}
