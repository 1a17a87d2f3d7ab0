import type { StorageRow } from '@steward/contracts'
import { storageVerdict, type StorageFacts } from '@steward/verdicts'
import { useT } from '../../messages/index.ts'
import { StatusLabel, UnknownValue } from '../../ui/index.ts'
import { isOnDegradedPool, storageStateLabel } from './labels.ts'

export function StorageState({ row }: { row: StorageFacts & Pick<StorageRow, 'zfsPool'> }) {
  const label = storageStateLabel(row, useT())
  const { state, reason } = storageVerdict(row)
  if (state === 'usable' && !isOnDegradedPool(row)) return <StatusLabel mark="ok">{label}</StatusLabel>
  if (state === 'unknown' || reason === 'node-offline') return <UnknownValue why={label} />
  return (
    <StatusLabel mark="critical" tone="critical">
      {label}
    </StatusLabel>
  )
}
