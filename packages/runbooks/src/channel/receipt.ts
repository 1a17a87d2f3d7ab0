import type { Permission } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

async function readLastStart(node: string, unit: string, pve: PveReader): Promise<string | null> {
  const lines = await pve.get('/nodes/{node}/syslog', { node, service: unit, limit: 5000 })
  return lines.findLast(({ t }) => t.includes(`Started ${unit}.service`))?.t ?? null
}

/** Verifies a step by the line that `receiptCommand` has left since the step began. */
export const provenByReceipt = (node: string, name: string): Required<Pick<Step, 'capture' | 'verify'>> => ({
  capture: (pve) => readLastStart(node, `steward-done-${name}`, pve),
  async verify(pve, before) {
    const line = await readLastStart(node, `steward-done-${name}`, pve)
    return line !== null && line !== before ? null : say('space.no-receipt')
  },
})

export const receiptPermission = (node: string): Permission => ({ path: `/nodes/${node}`, privilege: 'Sys.Syslog' })
