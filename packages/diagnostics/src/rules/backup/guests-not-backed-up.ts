import { form } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * Reports all guests in one problem, because PVE itself lists those without a job. A cluster without any job has
 * another rule.
 */
export const guestsNotBackedUp = defineRule({
  id: 'guests-not-backed-up',
  area: 'backup',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['backup-jobs'],
  effects: { optOut: { from: 'all', reason: 'a plan that can lose data checks the backup of its own guest' } },
  needs: ['backupJobs', 'notBackedUp', 'guests'],
  fix: 'make-backup-job',
  repairs: [form('create-backup-job', 'backup-job-create')],
  check: ({ backupJobs, notBackedUp, guests }, { profile }) => {
    if (backupJobs.value.length === 0) return []
    const templates = new Set(guests.value.filter((guest) => guest.template).map((guest) => guest.vmid))
    const left = notBackedUp.value.filter((guest) => !templates.has(guest.vmid)).map((guest) => guest.vmid)
    if (left.length === 0) return []
    const nameOf = (vmid: number) => guests.value.find((guest) => guest.vmid === vmid)?.name ?? String(vmid)
    return [
      {
        subject: { kind: 'cluster' as const, id: 'backup' },
        // At home, leaving some guests out is usually a choice.
        severity: profile === 'home' ? ('notice' as const) : ('warning' as const),
        params: {
          count: left.length,
          guests: joinSorted(left.slice(0, 10).map(String)),
          names: joinSorted(left.slice(0, 10).map(nameOf)),
          // Findings stored by earlier releases have no guest names, and use the string without this context.
          context: 'named',
        },
        evidence: left.slice(0, 20).map((vmid) => evidenceFrom(notBackedUp, 'in no backup job', vmid)),
      },
    ]
  },
})
