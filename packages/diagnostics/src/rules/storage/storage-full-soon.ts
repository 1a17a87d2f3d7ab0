import { freeStorageSpace } from '@steward/causes/repairs'
import { usableCapacityOf } from '@steward/pve-format'
import { isStorageMeasured } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { forecastDaysUntilFull } from '../../helpers/growth.ts'
import { uniqueStorages, storageParams, storageSubject } from '../../helpers/storages.ts'

/**
 * Forecasts linearly from at least three days of history. `storage-filling` takes over once the storage is full enough.
 */
export const storageFullSoon = defineRule({
  id: 'storage-full-soon',
  area: 'storage',
  severity: 'notice',
  traits: { metric: 'storage' },
  causedBy: ['storage-usage'],
  needs: ['storages', 'observed'],
  settings: { within: { unit: 'days', home: 14, production: 30, min: 1, max: 180 } },
  fix: 'free-storage',
  repairs: [freeStorageSpace],
  check: ({ storages, observed }, { settings }) =>
    uniqueStorages(storages.value).flatMap((row) => {
      const points = observed.value.storageUsed.get(row.shared ? row.storage : row.id) ?? []
      const capacity = usableCapacityOf(row)
      const full = isStorageMeasured(row) && capacity !== null ? forecastDaysUntilFull(points, capacity) : null
      if (full === null || full.days > settings.within) return []
      const { days, from, to } = full
      return [
        {
          subject: storageSubject(row, 'growth'),
          params: {
            ...storageParams(row),
            days: Math.max(1, Math.floor(days)),
            from: Math.max(1, Math.floor(from)),
            // The forecast is capped at a year, because a later date is of no use for planning.
            to: Math.max(Math.floor(from) + 1, Math.ceil(Math.min(to ?? 365, 365))),
          },
          evidence: [
            evidenceFrom(observed, 'first seen used', points[0]?.used),
            evidenceFrom(observed, 'last seen used', points.at(-1)?.used),
            evidenceFrom(storages, `total of ${row.id}`, row.max),
          ],
        },
      ]
    }),
})
