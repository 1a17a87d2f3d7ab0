import type { LocalizedText } from '@steward/contracts'
import { configuredMemoryMib, isHostPath } from '@steward/pve-format'
import type { Knowledge } from './context.ts'
import { cardsOf, disksOf } from './settings.ts'
import { localize, type Translations } from './text.ts'

const roomyBelowPercent = 95

/** The usual causes of a failed start that do not apply. What Steward could not check is left out. */
export function ruledOutForStart(known: Knowledge): LocalizedText[] {
  const { guest, storages, exists, bridges, freeMemoryBytes, isQuorate } = known
  if (!guest) return []
  const disks = disksOf(known)
  const volumes = disks.filter(({ storage, role }) => storage !== null && role !== 'cloudinit')
  const drives = disks.filter(({ volume }) => volume.startsWith('/dev/'))
  const cards = cardsOf(known)
  const hasRoom = (name: string | null): boolean =>
    storages?.some(
      ({ storage, state, usedPercent }) =>
        storage === name && state === 'available' && (usedPercent ?? 100) < roomyBelowPercent,
    ) ?? false
  const hasExtras =
    disks.some(isHostPath) ||
    Object.keys(guest.config).some((key) =>
      /^(?:lock|hookscript|args|lxc(?:\..*)?|(?:dev|hostpci|usb|virtiofs)\d+)$/.test(key),
    ) ||
    Object.entries(guest.config).some(([key, value]) => /^(?:serial|parallel)\d/.test(key) && value !== 'socket')
  const checks: (readonly [boolean, Translations])[] = [
    [
      volumes.length > 0 && [...volumes, ...drives].every(({ volume }) => exists?.[volume]),
      ['All disks exist', '所有磁盘都存在'],
    ],
    [
      volumes.length > 0 && volumes.every(({ storage }) => hasRoom(storage)),
      ['The storages are available and have room', '存储可用且有剩余空间'],
    ],
    [
      // Free memory may be too fragmented for huge pages.
      guest.config['hugepages'] === undefined &&
        (freeMemoryBytes ?? 0) > Number(configuredMemoryMib(guest.config)) * 1024 ** 2,
      ['The node has enough free memory', '节点有足够的空闲内存'],
    ],
    [
      cards.length > 0 && cards.every(({ bridge }) => bridges?.includes(bridge ?? '')),
      ['All bridges exist', '所有网桥都存在'],
    ],
    [isQuorate === true, ['The cluster has quorum', '集群具有仲裁']],
    [!hasExtras, ['No lock, device, bind mount or hook script', '没有锁、直通设备、绑定挂载或钩子脚本']],
  ]
  return checks.flatMap(([isFine, text]) => (isFine ? [localize(text)] : []))
}
