import type { Permission } from '../define-runbook.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** Verifies a step by the line that `receiptCommand` has left since the step began. */
export const provenByReceipt = (node: string, name: string): Required<Pick<Step, 'capture' | 'verify'>> => ({
  capture: (pve) => pve.space.lastUnitLine(node, `steward-done-${name}`),
  async verify(pve, before) {
    const line = await pve.space.lastUnitLine(node, `steward-done-${name}`)
    return line !== null && line !== before ? null : say('space.no-receipt')
  },
})

export const receiptPermission = (node: string): Permission => ({ path: `/nodes/${node}`, privilege: 'Sys.Syslog' })
