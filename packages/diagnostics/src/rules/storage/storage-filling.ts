import { freeStorageSpace } from '@steward/causes/repairs'
import type { StorageRow } from '@steward/contracts'
import { usageRatio } from '@steward/pve-format'
import { isStorageMeasured, storageVerdict } from '@steward/verdicts'
import { defineRule, type ProblemSubject } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { guestSubject } from '../../helpers/guests.ts'
import { gib, percentOf, roundPercent } from '../../helpers/numbers.ts'
import { spaceFreeingRunbooks } from '../../helpers/space-runbooks.ts'
import { uniqueStorages, storageParams, storageSubject, guestsUsingStorage } from '../../helpers/storages.ts'
import { absenceAtUsage } from '../../helpers/usage-drop.ts'

/**
 * The usage in percent at which writes already fail. A few kilobytes always remain: PVE reports 57344 free bytes for a
 * full storage.
 */
const full = 99.5

/**
 * The guests that QEMU paused after a failed write. PVE does not say which disk failed, so a disk on a full storage is
 * assumed.
 */
function pausedBy(
  row: StorageRow,
  { guests, guestConfigs }: Pick<RuleInputs, 'guests' | 'guestConfigs'>,
): ProblemSubject[] {
  if (isMissingInput(guests) || isMissingInput(guestConfigs)) return []
  const there = { ...guests, value: guests.value.filter((guest) => guest.state === 'io-error') }
  const nodes = row.shared ? new Set(there.value.map((guest) => guest.node)) : [row.node]
  return [...nodes].flatMap((node) =>
    guestsUsingStorage({ ...row, node }, there, guestConfigs).map((guest) => guestSubject(guest)),
  )
}

/** Reports a storage that is nearly full. A shared storage is reported once, whichever node has read it. */
export const storageFilling = defineRule({
  id: 'storage-filling',
  area: 'storage',
  severity: 'warning',
  traits: { metric: 'storage' },
  causedBy: ['storage-usage'],
  effects: { warns: ['takes-space'], scope: 'storage' },
  needs: ['storages'],
  wants: ['guests', 'guestConfigs'],
  settings: {
    filling: { unit: 'percent', home: 85, production: 80, min: 50, max: 99 },
    nearlyFull: { unit: 'percent', home: 95, production: 95, min: 60, max: 100 },
  },
  confirmSec: 60,
  fix: 'free-storage',
  repairs: [freeStorageSpace],
  alsoRepairedBy: spaceFreeingRunbooks,
  whenAbsent({ subject, params, inputs: { storages } }) {
    const rows = isMissingInput(storages) ? [] : uniqueStorages(storages.value)
    const row = rows.find((storage) => storageSubject(storage).id === subject.id)
    return absenceAtUsage(row ? percentOf(usageRatio(row), 1) : null, params)
  },
  check: ({ storages, guests, guestConfigs }, { settings }) =>
    uniqueStorages(storages.value).flatMap((row) => {
      const percent = isStorageMeasured(row) ? percentOf(usageRatio(row), 1) : null
      if (percent === null || percent < settings.filling) return []
      return [
        {
          subject: storageSubject(row),
          severity: percent >= settings.nearlyFull ? ('critical' as const) : ('warning' as const),
          ...(storageVerdict(row).state === 'full' && { impact: 'outage' as const }),
          params: {
            ...storageParams(row),
            percent: roundPercent(percent),
            free: gib(row.free ?? (row.max ?? 0) - (row.used ?? 0)),
          },
          evidence: [
            evidenceFrom(storages, `used of ${row.id}`, row.used),
            evidenceFrom(storages, `total of ${row.id}`, row.max),
          ],
          explains: percent < full ? [] : pausedBy(row, { guests, guestConfigs }),
        },
      ]
    }),
})
