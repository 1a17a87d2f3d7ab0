import { rebootGuest } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { GuestConfig } from '../../engine/rule-input.ts'
import { guestMatch, isRunning } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanConfigs, nullIfEmpty } from '../../helpers/scan-configs.ts'

type Row = GuestConfig['pending'][number]
const said = ({ key, value, pending }: Row) =>
  key === 'cipassword' ? 'another password' : `${value ?? 'absent'} → ${pending ?? 'absent'}`

const waiting = scanConfigs(({ pending }) =>
  nullIfEmpty(pending.filter((row) => Boolean(row.delete) || (row.pending !== undefined && row.pending !== row.value))),
)

/**
 * Rebooting from inside the guest keeps the same QEMU process, and so does not apply pending changes. A reboot through
 * PVE does.
 */
export const guestChangesPending = defineRule({
  id: 'guest-changes-pending',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-config'],
  needs: ['guests', 'guestConfigs'],
  fix: 'apply-pending-changes',
  repairs: [rebootGuest],
  check: (facts) =>
    waiting(facts)
      .filter(({ item }) => isRunning(item))
      .map(({ item, held: rows }) =>
        guestMatch(item, [], {
          params: { keys: joinSorted(rows.map((row) => row.key)) },
          evidence: rows.map((row) => evidenceFrom(item.part, row.key, said(row))),
        }),
      ),
})
