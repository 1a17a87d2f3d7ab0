import { showJobs } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { uniqueStorages, storageParams, storageSubject } from '../../helpers/storages.ts'

/**
 * Proxmox Backup Server has verified a backup and found missing or changed data. Reported once for each storage: its
 * backups share their data, so one damaged chunk affects those of several guests.
 */
export const backupVerificationFailed = defineRule({
  id: 'backup-verification-failed',
  area: 'backup',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['relies-on-backup'], scope: 'storage' },
  needs: ['storages', 'brokenBackups'],
  wants: ['guests'],
  onlyInTests: 'backups are hidden from the token that reads the simulated worlds',
  fix: 'replace-broken-backup',
  repairs: [showJobs],
  alsoRepairedBy: ['guest-backup', 'backup-job-run', 'backup-job-edit'],
  check: ({ storages, brokenBackups, guests }) => {
    const names = new Map(isMissingInput(guests) ? [] : guests.value.map(({ vmid, name }) => [vmid, name]))
    return uniqueStorages(storages.value).flatMap((row) => {
      const part = brokenBackups.read.get(row.storage)
      if (row.kind !== 'pbs' || !part || part.value.length === 0) return []
      const owners = new Set(part.value.map(({ vmid }) => vmid))
      return [
        {
          subject: storageSubject(row),
          params: {
            ...storageParams(row),
            count: part.value.length,
            guests: joinSorted([...owners].map((vmid) => (vmid === null ? '?' : (names.get(vmid) ?? String(vmid))))),
          },
          evidence: part.value
            .slice(0, 20)
            .map(({ volid }) => evidenceFrom(part, `verification of ${volid}`, 'failed')),
        },
      ]
    })
  },
})
