import type { GuestRow } from '@steward/contracts'
import { decidingTest } from '@steward/verdicts'
import { guestIdLabel, type MetricsSource } from './metrics-source.ts'
import { lazySamples, type Metric } from './text-format.ts'

/** The last backup and restore test of each guest. A time of 0 means never, so that an alert on the age also fires. */
export function backupMetrics({ guests, restoreTests }: Pick<MetricsSource, 'guests' | 'restoreTests'>): Metric[] {
  const tests = Map.groupBy(restoreTests, ({ vmid }) => vmid)
  const perGuest = (name: string, help: string, valueOf: (guest: GuestRow) => number | null): Metric => ({
    name: `steward_guest_${name}`,
    help,
    samples: lazySamples(guests, (guest) => [{ id: guestIdLabel(guest) }, valueOf(guest)]),
  })
  return [
    perGuest(
      'last_good_backup_timestamp_seconds',
      'Time of the newest successful backup; 0 if there is none',
      ({ lastBackup }) =>
        // After a failure, a missing time does not prove that all storages were read.
        lastBackup && (lastBackup.at ?? (lastBackup.failed ? null : 0)),
    ),
    perGuest(
      'backup_failed',
      'Whether the latest backup failed, is damaged or did not run',
      ({ lastBackup }) => lastBackup && Number(lastBackup.failed),
    ),
    perGuest(
      'last_good_restore_test_timestamp_seconds',
      'Time of the newest restore test that restored its backup; 0 if there is none',
      ({ vmid }) => tests.get(vmid)?.find(({ result }) => ['proven', 'started', 'restored'].includes(result))?.at ?? 0,
    ),
    perGuest('restore_test_failed', 'Whether the last conclusive restore test failed', ({ vmid }) => {
      const test = decidingTest(tests.get(vmid) ?? [])
      return test ? Number(test.result === 'failed') : null
    }),
  ]
}
