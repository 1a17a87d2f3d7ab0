import { storageVerdict, type StorageFacts } from '@steward/verdicts'
import { useT } from '../../messages/index.ts'
import { StatusLabel, UnknownValue } from '../../ui/index.ts'
import { storageStateLabel } from './labels.ts'

export function StorageState({ row }: { row: StorageFacts }) {
  const label = storageStateLabel(row, useT())
  const { state, reason } = storageVerdict(row)
  if (state === 'usable') return <StatusLabel mark="ok">{label}</StatusLabel>
  if (state === 'unknown' || reason === 'node-offline') return <UnknownValue why={label} />
  return (
    <StatusLabel mark="critical" tone="critical">
      {label}
    </StatusLabel>
  )
}
