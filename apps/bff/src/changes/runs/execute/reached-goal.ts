import { propertiesOf, type GuestRow } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'

/** Whether a migration that has lost a node needs no decision any more, because its guest runs on the target. */
export function hasMigrationArrived(
  { runbook, state, problem, input, undoing }: Pick<RunRecord, 'runbook' | 'state' | 'problem' | 'input' | 'undoing'>,
  guestOf: (vmid: string) => GuestRow | undefined,
): boolean {
  if (runbook !== 'guest-migrate' || state !== 'needs-attention' || problem?.key !== 'engine.node-offline' || undoing)
    return false
  const { vmid, target } = propertiesOf(input)
  const guest = guestOf(String(vmid))
  return guest?.state === 'running' && guest.node === target && guest.unknown === null && guest.lock === null
}
