import type { GuestRow } from '@steward/contracts'
import type { GuestStatus } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { pveQuery } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { formatSize } from '../../../format/index.ts'
import { type T, useT } from '../../../messages/index.ts'
import { KeyValues } from '../../../ui/index.ts'
import { GroupFrame } from './SettingGroup.tsx'
import { guestPathParams } from './use-guest.ts'

type Line = { label: string; value: ReactNode; raw?: string }

/** Details of a running VM that only its QEMU process has. */
export function ProcessSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const isOn = guest.kind === 'qemu' && guest.state !== 'stopped'
  const status = useQuery({
    ...pveQuery(useClusterId(), 'guestStatus', guestPathParams(guest)),
    enabled: isOn,
    refetchInterval: 15_000,
  })
  const lines = statusLines(status.data?.data ?? {}, t)
  if (!isOn || lines.length === 0) return null
  return (
    <GroupFrame label={t('guestSettings:process')}>
      <div className="pt-0.75">
        <KeyValues rows={lines} />
      </div>
    </GroupFrame>
  )
}

function statusLines(status: GuestStatus, t: T): Line[] {
  const lines: Line[] = []
  if (status.memhost) lines.push({ label: t('guest:memoryHost'), value: formatSize(status.memhost), raw: 'memhost' })
  if (status['running-qemu'])
    lines.push({
      label: t('guest:qemu'),
      value: t('guest:qemuOf', { qemu: status['running-qemu'], machine: status['running-machine'] ?? '?' }),
      raw: 'running-qemu · running-machine',
    })
  const failed = Object.entries(status.blockstat ?? {}).flatMap(([disk, counts]) => {
    const count = (counts.failed_wr_operations ?? 0) + (counts.failed_rd_operations ?? 0)
    return count > 0 ? [t('guest:failedWritesOf', { count, disk })] : []
  })
  if (failed.length > 0)
    lines.push({
      label: t('guest:failedWrites'),
      value: <span className="text-critical font-medium">{failed.join(t('comma'))}</span>,
      raw: 'blockstat',
    })
  return lines
}
