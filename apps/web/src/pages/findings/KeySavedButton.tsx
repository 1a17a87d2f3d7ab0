import type { FindingRow } from '@steward/contracts'
import { lazy, Suspense, useState } from 'react'
import { useT } from '../../messages/index.ts'
import { Button } from '../../ui/index.ts'

const KeySavedDialog = lazy(async () => ({ default: (await import('./KeySavedDialog.tsx')).KeySavedDialog }))

export function KeySavedButton({ row, variant }: { row: FindingRow; variant: 'plain' | 'primary' | 'link' }) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button {...(variant === 'link' ? { size: 'small' } : { variant })} onClick={() => setOpen(true)}>
        {t('findings:verb-keySaved')}
      </Button>
      {isOpen && (
        <Suspense>
          <KeySavedDialog row={row} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  )
}
