import type { Permission } from '../define-runbook.ts'
import { powerStep } from '../guest/power/step.ts'
import { guestAclPath } from '../permissions.ts'
import type { GuestNow } from '../pve-reader.ts'
import type { Step } from '../step.ts'

type Readings = { guest: GuestNow | null }

export const isRunning = ({ guest }: Readings): boolean => guest?.status === 'running'

/** The reboot with which a running guest takes over a change. */
export const rebootSteps = (guest: GuestNow): Step[] =>
  isRunning({ guest }) ? [{ ...powerStep('reboot', guest, { config: 'present' }), undo: 'nothing-to-undo' }] : []

export const rebootPermissions = (input: { vmid: number }, readings: Readings): Permission[] =>
  isRunning(readings) ? [{ path: guestAclPath(input), privilege: 'VM.PowerMgmt' }] : []
