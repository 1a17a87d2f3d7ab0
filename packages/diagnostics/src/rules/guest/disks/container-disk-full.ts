import { growDisk } from '@steward/causes/repairs'
import type { GuestRow } from '@steward/contracts'
import { usableExt4Bytes } from '@steward/pve-format'
import { defineRule } from '../../../engine/define-rule.ts'
import { evidenceFrom } from '../../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../../engine/rule-input.ts'
import { enlargeFileSystem } from '../../../helpers/enlarge-file-system.ts'
import { guestParams, guestSubject } from '../../../helpers/guests.ts'
import { percentOf, roundPercent } from '../../../helpers/numbers.ts'
import { absenceAtUsage } from '../../../helpers/usage-drop.ts'

/** PVE can read the usage of a container’s root disk, but not of a VM’s. */
export const containerDiskFull = defineRule({
  id: 'container-disk-full',
  area: 'guest',
  severity: 'warning',
  traits: { metric: 'container-disk' },
  causedBy: [],
  needs: ['guestUsage'],
  wants: ['guestConfigs'],
  settings: {
    filling: { unit: 'percent', home: 90, production: 85, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 97, production: 95, min: 60, max: 100 },
  },
  confirmSec: 300,
  fix: 'free-container-disk',
  repairs: [enlargeFileSystem, growDisk],
  whenAbsent({ guest, params, inputs: { guestUsage } }) {
    const row = isMissingInput(guestUsage) ? null : guestUsage.value.find(({ id }) => id === guest?.id)
    return row && row.diskUsed !== null ? absenceAtUsage(ext4PercentOf(row), params) : 'unchecked'
  },
  check: ({ guestUsage, guestConfigs }, { settings }) =>
    guestUsage.value.flatMap((guest) => {
      // The ext4 figure is the higher one, so most containers need no look at their configuration.
      if (guest.kind !== 'lxc' || guest.state !== 'running' || (ext4PercentOf(guest) ?? 0) < settings.filling) return []
      const percent = hasExt4(guest, guestConfigs) ? ext4PercentOf(guest) : percentOf(guest.diskUsed, guest.diskMax)
      if (percent === null || percent < settings.filling) return []
      return [
        {
          subject: guestSubject(guest, 'disk'),
          severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
          ...(percent >= 100 && { impact: 'outage' as const }),
          params: { ...guestParams(guest), percent: roundPercent(percent) },
          evidence: [
            evidenceFrom(guestUsage, 'disk', guest.diskUsed),
            evidenceFrom(guestUsage, 'maxdisk', guest.diskMax),
          ],
        },
      ]
    }),
})

/** Every root disk has ext4, unless it is a subvolume. */
const hasExt4 = ({ id }: GuestRow, configs: RuleInputs['guestConfigs']): boolean =>
  !isMissingInput(configs) && /\b(vm|base)-\d+-disk/.test(configs.read.get(id)?.value.values['rootfs'] ?? '')

function ext4PercentOf({ diskUsed, diskMax }: GuestRow): number | null {
  if (diskMax === null) return null
  const percent = percentOf(diskUsed, usableExt4Bytes(diskMax))
  return percent && Math.min(100, percent)
}
