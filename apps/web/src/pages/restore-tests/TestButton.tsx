import type { GuestRow } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { startOrConfirm, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, sanitizeInlineName } from '../../ui/index.ts'

type Props = {
  guest: Pick<GuestRow, 'vmid' | 'id' | 'name'>
  /** The backup to test; by default the newest. */
  volume?: string
  variant?: 'plain' | 'primary'
}

export function TestButton({ guest: { vmid, id, name }, volume, variant = 'plain' }: Props) {
  const t = useT()
  const cluster = useClusterId()
  if (!useOfferedRunbooks().has('restore-test')) return null
  const title = t('restoreTests:testOf', { name: sanitizeInlineName(name ?? id, 63) })
  const input = { vmid, ...(volume !== undefined && { volume }) }
  return (
    <Button
      size={variant === 'plain' ? 'small' : 'normal'}
      variant={variant}
      title={title}
      onClick={() => void startOrConfirm(cluster, { runbook: 'restore-test', input }, title)}
    >
      {t('actions:restore-test')}
    </Button>
  )
}
