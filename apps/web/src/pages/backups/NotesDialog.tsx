import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { Button, Dialog, TextAreaField } from '../../ui/index.ts'

type Props = { notes: string; onSave: (notes: string) => void; onClose: () => void }

export function NotesDialog({ notes, onSave, onClose }: Props) {
  const t = useT()
  const [text, setText] = useState(notes)
  return (
    <Dialog open onClose={onClose} title={t('backups:editNotes')}>
      <form
        className="grid gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          if (text !== notes) onSave(text)
          onClose()
        }}
      >
        <TextAreaField
          label={t('backups:notes')}
          rows={3}
          maxLength={1024}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <div className="flex gap-2">
          <Button type="submit" variant="primary">
            {t('backups:saveNotes')}
          </Button>
          <Button onClick={onClose}>{t('cancel')}</Button>
        </div>
      </form>
    </Dialog>
  )
}
