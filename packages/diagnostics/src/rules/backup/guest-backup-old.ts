import { backUpNow } from '@steward/causes/repairs'
import { defineRule, type RuleMatch } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { jobCoversGuest } from '../../helpers/backup-jobs.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'
import { isGoodBackupEntry } from '../../helpers/newest-backups.ts'

const daySec = 86_400

/** The days between two runs of a schedule that fires less than weekly; otherwise 0. */
function pauseOf(schedule = ''): number {
  if (/yearly|annually|(?:^|\s)(?:\*-)?\d[\d,./]*-[\d*]/.test(schedule)) return 366
  if (schedule.includes('quarterly')) return 92
  return /monthly|\*-\d/.test(schedule) ? 31 : 0
}

/**
 * A job includes the guest, but its newest usable backup is old: the job fails for it, does not run, or its newer
 * backups are damaged. Guests without a job have another rule, and one that was never backed up may be new.
 */
export const guestBackupOld = defineRule({
  id: 'guest-backup-old',
  area: 'backup',
  severity: 'warning',
  causedBy: ['backup-jobs', 'storage-access'],
  effects: {
    warns: ['deletes-disks'],
    optOut: { from: 'all', reason: 'the guest works, and the age of its backup only matters when data is deleted' },
  },
  needs: ['guests', 'backupJobs', 'newestBackups'],
  wants: ['backupResults'],
  settings: { age: { unit: 'days', home: 10, production: 8, min: 1, max: 365 } },
  onlyInTests: 'backups are hidden from the token that reads the simulated worlds',
  fix: 'check-old-backup',
  repairs: [backUpNow],
  alsoRepairedBy: ['guest-backup', 'backup-job-run', 'backup-job-edit'],
  check: ({ guests, backupJobs, newestBackups, backupResults }, { settings }) => {
    const defaults = isMissingInput(backupResults) ? null : backupResults.value.defaultStorages
    const all = [...newestBackups.read.values()].flatMap((part) => part.value.map((backup) => ({ ...backup, part })))
    const byGuest = Map.groupBy(all.filter(isGoodBackupEntry), ({ vmid }) => vmid)
    return guests.value.flatMap((guest): RuleMatch | RuleMatch[] => {
      const [newest] = (byGuest.get(guest.vmid) ?? []).toSorted((a, b) => b.takenAt - a.takenAt)
      const jobs = guest.template ? [] : backupJobs.value.filter((job) => jobCoversGuest(job, guest))
      const job = jobs[0]?.id ?? ''
      // A failure has its own problem.
      const hasNone = guest.lastBackup?.at === null && !guest.lastBackup.failed
      if (job && hasNone && !isMissingInput(backupResults) && backupResults.value.backedUp.has(guest.id))
        return {
          subject: guestSubject(guest),
          params: { ...guestParams(guest), job, context: 'none' },
          evidence: [evidenceFrom(guests, 'last backup', null)],
        }
      if (!newest) return []
      // A storage that could not be read, such as a sleeping backup server, may have a newer backup.
      const readAt = jobs.map(
        ({ storage = defaults?.get(guest.node) ?? '' }) =>
          (newestBackups.read.get(storage) ?? newestBackups.read.get(`${guest.node}/${storage}`))?.readAt ?? 0,
      )
      // Backups may only be listed while a user is signed in, so their age is measured at the time of the listing.
      const days = Math.floor((Math.min(...readAt) - newest.takenAt) / daySec)
      if (jobs.length === 0 || days < settings.age + Math.min(...jobs.map(({ schedule }) => pauseOf(schedule))))
        return []
      return [
        {
          subject: guestSubject(guest),
          params: { ...guestParams(guest), days, count: days, job },
          evidence: [evidenceFrom(newest.part, 'ctime', new Date(newest.takenAt * 1000).toISOString())],
        },
      ]
    })
  },
})
