import type { ByRunbook, FindingRow, RunRequest } from '@steward/contracts'
import type { ComponentType } from 'react'
import { StartRepairChanges } from '../failed-start/StartRepairChanges.tsx'
import { BackupLinks } from '../restore/BackupLinks.tsx'
import { RestoreLink } from '../restore/RestoreLink.tsx'
import { ServiceLinks } from './ServiceLinks.tsx'

type ProblemParts = {
  /** Below the problem's details. */
  Links?: ComponentType<{ row: FindingRow }>
  /** In its guide, while it is open. */
  Actions?: ComponentType<Pick<FindingRow, 'params'>>
}

/** What single rules add to the details of a problem. */
export const problemParts: Readonly<Record<string, ProblemParts>> = {
  'guest-lost-in-restore': { Actions: BackupLinks },
  'guest-not-restored': { Actions: RestoreLink },
  'guest-page-down': { Links: ServiceLinks },
}

/** What a problem's first repair would change, by the runbook of that repair. */
export const repairPreviews: ByRunbook<ComponentType<{ request: RunRequest }>> = {
  'guest-repair-start': StartRepairChanges,
}
