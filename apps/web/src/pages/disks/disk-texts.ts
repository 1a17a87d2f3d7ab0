import type { DiskRow } from '@steward/contracts'
import type { T } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import type { DiskLine } from './groups.ts'

/** A fact in a cell, with its explanation below. */
export type Statement = { text: string; detail?: string | undefined; isDoubtful?: boolean }

export function listOf(t: T, names: readonly string[], max = 5): string {
  const shown = names
    .slice(0, max)
    .map((name) => sanitizeInlineName(name, 80))
    .join(t('disks:separator'))
  return names.length > max ? t('disks:andMore', { names: shown, more: names.length - max }) : shown
}

/** In powers of ten, as on the disk's label. */
export function kindOf(t: T, { sizeBytes, type }: DiskRow): string {
  const [amount, unit] = sizeBytes >= 999.5e9 ? [sizeBytes / 1e12, 'TB'] : [sizeBytes / 1e9, 'GB']
  const kind = type === 'ssd' || type === 'nvme' ? 'ssd' : type === 'hdd' || type === 'usb' ? type : 'other'
  return t(`disks:kind-${kind}`, { size: `${Number(amount.toPrecision(3))}\u00a0${unit}` })
}

export const optionLabel = (t: T, disk: DiskRow): string =>
  `${sanitizeInlineName(disk.name)} · ${kindOf(t, disk)} · ${sanitizeInlineName(disk.id, 40)}`

export function contentOf(t: T, { disk, member, pool }: DiskLine): Statement {
  if (member && member.role !== 'data') return { text: t(`disks:role-${member.role}`) }
  if (member?.isResilvering) return { text: t('disks:filling') }
  if (!disk) return { text: '–' }
  const { holdsRoot, storages, paths, guests, partitions, obstacle, partners, boot } = disk
  const cannotBoot = boot === 'no-partition' || boot === 'unregistered'
  const isLaterCopy =
    pool?.vdevs.length === 1 &&
    pool.vdevs[0]?.kind === 'mirror' &&
    partners.length > 0 &&
    pool.members[0]?.state === 'ONLINE' &&
    pool.members[0] !== member
  const names = [...(holdsRoot ? [t('disks:pve')] : []), ...storages, ...paths]
  const users = guests.length > 0 && !isLaterCopy ? t('disks:usedBy', { names: listOf(t, guests) }) : undefined
  if (names.length > 0)
    return {
      text: isLaterCopy ? t('disks:mirrored') : listOf(t, names),
      detail: cannotBoot ? t('disks:cannotBoot') : users,
    }
  const reason = obstacle ? translateRunMessage(t, obstacle) : undefined
  if (partitions.length > 0) return { text: listOf(t, partitions), detail: reason ?? t('disks:notUsed') }
  return disk.isUnused
    ? { text: t('disks:nothing'), detail: reason ?? t('disks:noPartitions') }
    : { text: t('disks:noPartitions'), detail: reason }
}
