import type { StorageRow } from '@steward/contracts'
import { useState } from 'react'
import { UploadNew } from '../../forms/index.ts'
import { useT } from '../../messages/index.ts'
import { RunTexts, SelectField } from '../../ui/index.ts'
import { contentWord, uploadable } from './words.ts'

/** Uploads a local file to the storage. */
export function UploadForm({ row, onDone }: { row: StorageRow; onDone: () => void }) {
  const t = useT()
  // The form can also enable content that the storage does not accept yet.
  const [content, setContent] = useState(uploadable.find((kind) => row.content.includes(kind)) ?? 'iso')
  return (
    <RunTexts>
      <div className="grid content-start gap-4 max-w-120">
        <SelectField
          label={t('storage:content')}
          value={content}
          onChange={({ target }) => setContent(uploadable.find((kind) => kind === target.value) ?? 'iso')}
        >
          {uploadable.map((kind) => (
            <option key={kind} value={kind}>
              {contentWord(kind, t)}
            </option>
          ))}
        </SelectField>
        <UploadNew key={content} place={{ node: row.node, storage: row.storage, content }} onDone={onDone} />
      </div>
    </RunTexts>
  )
}
