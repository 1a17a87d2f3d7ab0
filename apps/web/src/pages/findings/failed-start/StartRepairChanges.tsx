import type { RunRequest } from '@steward/contracts'
import { ChangedLines } from '../../../versions/index.ts'

/** The lines of the configuration that the repair of a failed start would change. */
export function StartRepairChanges({ request }: { request: RunRequest }) {
  const changes = request.runbook === 'guest-repair-start' && request.input.changes
  return changes && <ChangedLines changes={changes} />
}
