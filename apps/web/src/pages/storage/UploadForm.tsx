import type { StorageRow } from '@steward/contracts'
import { useState } from 'react'
import { FileUploader } from '../../forms/index.ts'
import { useT } from '../../messages/index.ts'
import { WithRunStrings, SelectField } from '../../ui/index.ts'
import { contentTypeLabel, uploadableContentKinds } from './labels.ts'

/** Uploads a local file to the storage. */
export function UploadForm({ row, onDone }: { row: StorageRow; onDone: () => void }) {
  const t = useT()
  // The form can also enable content that the storage does not accept yet.
  const [content, setContent] = useState(uploadableContentKinds.find((kind) => row.content.includes(kind)) ?? 'iso')
  return (
    <WithRunStrings>
      <div className="grid content-start gap-4 max-w-120">
        <SelectField
          label={t('storage:content')}
          value={content}
          onChange={({ target }) => setContent(uploadableContentKinds.find((kind) => kind === target.value) ?? 'iso')}
        >
          {uploadableContentKinds.map((kind) => (
            <option key={kind} value={kind}>
              {contentTypeLabel(kind, t)}
            </option>
          ))}
        </SelectField>
        <FileUploader key={content} place={{ node: row.node, storage: row.storage, content }} onDone={onDone} />
      </div>
    </WithRunStrings>
  )
}
