import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { PendingRow } from '../../engine/rule-input.ts'
import { cloudInitVmsOf } from '../../helpers/cloud-init.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * PVE regenerates the cloud-init drive at each start, so only a running guest can have an outdated one (qemu-server:
 * src/PVE/QemuServer/Cloudinit.pm).
 */
export const cloudInitChangesPending = defineRule({
  id: 'cloud-init-changes-pending',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['cloud-init', 'guest-network', 'guest-name'],
  needs: ['guests', 'guestConfigs', 'cloudInit'],
  fix: 'regenerate-cloud-init',
  repairs: [plan('regenerate', 'guest-cloudinit', ({ vmid }) => ({ vmid }))],
  learnMore: 'https://pve.proxmox.com/wiki/Cloud-Init_Support',
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter(isRunning)
      .flatMap((item) => {
        const part = facts.cloudInit.read.get(item.guest.id)
        // A reading from before this start describes the previous drive.
        if (!part || item.guest.startedAt === null || part.readAt <= item.guest.startedAt) return []
        const rows = part.value.filter((row) => Boolean(row.delete) || isOther(row))
        if (rows.length === 0) return []
        return [
          guestMatch(item, [], {
            params: { keys: joinSorted(rows.map((row) => row.key)) },
            evidence: rows.map((row) => evidenceFrom(part, row.key, said(row))),
          }),
        ]
      }),
})

const isOther = ({ value, pending }: PendingRow) => pending !== undefined && pending !== value
/** Hides passwords and keys, which must not appear on the problems page. */
const said = ({ key, value, pending }: PendingRow) =>
  key === 'cipassword' || key === 'sshkeys' ? 'another one' : `${value ?? 'absent'} → ${pending ?? 'absent'}`
