import { lazy, Suspense, useState } from 'react'
import { useSession } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { useOfferedRunbooks } from '../runs/index.ts'
import { cx, UntrustedText, WithRunStrings, Section } from '../ui/index.ts'

const NotesText = lazy(() => import('./NotesText.tsx').then((module) => ({ default: module.NotesText })))
const NotesEditor = lazy(() => import('./NotesEditor.tsx').then((module) => ({ default: module.NotesEditor })))

export type NotesOwner = { runbook: 'guest-notes'; vmid: number } | { runbook: 'node-notes'; node: string }

type Props = { of: NotesOwner; notes: string; /** Reads them again. */ onChanged: () => void; bare?: boolean }

/** The notes of a guest or a node, edited in place. */
export function NotesSection({ of, notes, onChanged, bare = false }: Props) {
  const t = useT()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const canEdit = useOfferedRunbooks().has(of.runbook) && signedIn
  const [edited, setEdited] = useState(false)
  const text = notes.trim()
  if (text === '' && !canEdit) return null
  const close = () => setEdited(false)
  const action = canEdit && !edited && (
    <button type="button" className="link-action tap cursor-pointer" onClick={() => setEdited(true)}>
      {t(text === '' ? 'guest:notesAdd' : 'guest:notesEdit')}
    </button>
  )
  return (
    <Section label={t('guest:notes')} action={action} bare={bare}>
      {edited ? (
        <WithRunStrings>
          <Suspense fallback={null}>
            <NotesEditor of={of} notes={text} onClose={close} onChanged={onChanged} />
          </Suspense>
        </WithRunStrings>
      ) : (
        <div className={cx('grid grid-cols-1 justify-items-start gap-3', bare && 'border-t border-line pt-2 text-sm')}>
          {text !== '' && (
            <Suspense fallback={<UntrustedText text={text} max={400} />}>
              <NotesText text={text.slice(0, 8192)} />
            </Suspense>
          )}
        </div>
      )}
    </Section>
  )
}
