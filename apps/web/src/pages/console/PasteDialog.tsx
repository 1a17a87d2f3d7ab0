import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { TextAreaField, Button, Dialog } from '../../ui/index.ts'

export function PasteDialog({ onClose, onText }: { onClose: () => void; onText: (text: string) => void }) {
  const t = useT()
  const [text, setText] = useState('')
  return (
    <Dialog open onClose={onClose} title={t('console:paste')} lead={<p>{t('console:pasteWhy')}</p>}>
      <TextAreaField
        label={t('console:text')}
        mono
        rows={6}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <div className="flex flex-wrap items-center justify-end gap-2">
        <Button variant="quiet" onClick={onClose}>
          {t('cancel')}
        </Button>
        <Button
          variant="primary"
          onClick={() => {
            onClose()
            onText(text)
          }}
        >
          {t('console:send')}
        </Button>
      </div>
    </Dialog>
  )
}
