import type { NodeDisks } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { TextField } from '../../ui/index.ts'
import { PlanEditor } from './PlanEditor.tsx'
import type { TabContext } from './tab-context.ts'
import { useStorageName } from './use-storage-name.tsx'

export function AddStorageForm({ existing, node, editor }: TabContext & { existing: NodeDisks['addable'][number] }) {
  const t = useT()
  const [pool, setPool] = useState('')
  const source = existing.source ?? pool.trim()
  const { name, field } = useStorageName(node, [...new Set(source.split('/'))].join('-'))
  return (
    <PlanEditor
      request={
        name && source
          ? { runbook: 'storage-add-existing', input: { node, type: existing.type, source, storage: name } }
          : null
      }
      label={t('disks:add')}
      onClose={editor.close}
    >
      {existing.source === null && (
        <TextField
          label={t('disks:poolName')}
          hint={t('disks:poolNameHint')}
          value={pool}
          ascii
          autoCapitalize="none"
          onChange={({ target }) => setPool(target.value)}
        />
      )}
      {field}
    </PlanEditor>
  )
}
