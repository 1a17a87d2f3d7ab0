import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { guestParams, guestSubject } from '../../helpers/guests.ts'

/**
 * PVE prunes by VMID and type, so each backup of a new guest pushes out one of the removed guest that had its VMID
 * (pve-storage: src/PVE/Storage/Plugin.pm, prune_backups).
 */
export const formerBackupsUnprotected = defineRule({
  id: 'former-backups-unprotected',
  area: 'backup',
  severity: 'warning',
  causedBy: [],
  effects: {
    optOut: { from: 'all', reason: 'the backups belong to an earlier guest, and plans that would prune them say so' },
  },
  needs: ['guests', 'newestBackups'],
  onlyInTests: 'backups are hidden from the token that reads the simulated worlds',
  fix: 'protect-former-backups',
  repairs: [plan('protect-backups', 'backup-protect-former', ({ vmid }) => ({ vmid }))],
  check: ({ guests, newestBackups }) => {
    const all = [...newestBackups.read.values()].flatMap((reading) =>
      reading.value.flatMap(({ vmid, takenAt, former }) => (former ? [{ ...former, vmid, takenAt, reading }] : [])),
    )
    const byVmid = Map.groupBy(all, ({ vmid }) => vmid)
    return guests.value.flatMap((guest) => {
      const found = byVmid.get(guest.vmid)
      if (!found) return []
      const total = (key: 'unprotected' | 'prunable') => found.reduce((sum, entry) => sum + entry[key], 0)
      const isAtRisk = total('prunable') > 0
      return [
        {
          subject: guestSubject(guest),
          severity: isAtRisk ? 'warning' : 'notice',
          unsure: found.some(({ isUnsure }) => isUnsure),
          params: { ...guestParams(guest), count: total('unprotected'), ...(!isAtRisk && { context: 'apart' }) },
          evidence: found.map(({ reading, takenAt }) =>
            evidenceFrom(reading, 'ctime', new Date(takenAt * 1000).toISOString()),
          ),
        },
      ]
    })
  },
})
