import { useState } from 'react'
import { DialogForm } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { TextAreaField } from '../../ui/index.ts'

export function PasteDialog({ onClose, onText }: { onClose: () => void; onText: (text: string) => void }) {
  const t = useT()
  const [text, setText] = useState('')
  const run = () => {
    onClose()
    onText(text)
  }
  return (
    <DialogForm
      onClose={onClose}
      title={t('console:paste')}
      lead={<p>{t('console:pasteWhy')}</p>}
      submit={{ run }}
      action={t('console:send')}
      isCancelFirst
    >
      <TextAreaField
        label={t('console:text')}
        mono
        rows={6}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
    </DialogForm>
  )
}
