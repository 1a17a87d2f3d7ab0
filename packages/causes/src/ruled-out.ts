import type { LocalizedText } from '@steward/contracts'
import { configuredMemoryMib, isHostPath } from '@steward/pve-format'
import type { Knowledge } from './context.ts'
import { cardsOf, disksOf } from './settings.ts'
import { localize } from './text.ts'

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
  const checks: (readonly [boolean, LocalizedText])[] = [
    [
      volumes.length > 0 && [...volumes, ...drives].every(({ volume }) => exists?.[volume]),
      localize('ruled-out.all-disks-exist'),
    ],
    [volumes.length > 0 && volumes.every(({ storage }) => hasRoom(storage)), localize('ruled-out.storages-have-room')],
    [
      // Free memory may be too fragmented for huge pages.
      guest.config['hugepages'] === undefined &&
        (freeMemoryBytes ?? 0) > Number(configuredMemoryMib(guest.config)) * 1024 ** 2,
      localize('ruled-out.enough-memory'),
    ],
    [
      cards.length > 0 && cards.every(({ bridge }) => bridges?.includes(bridge ?? '')),
      localize('ruled-out.all-bridges-exist'),
    ],
    [isQuorate === true, localize('ruled-out.cluster-has-quorum')],
    [!hasExtras, localize('ruled-out.no-extras')],
  ]
  return checks.flatMap(([isFine, text]) => (isFine ? [text] : []))
}
