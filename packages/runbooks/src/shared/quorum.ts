import type { RunCheck } from '@steward/contracts'
import { block, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'

/** PVE refuses most writes without quorum, and aborts some after they have begun (docs/dev/pve-behaviour.md §6.2). */
export function quorateCheck({ quorate }: { quorate: boolean | null }): RunCheck {
  if (quorate === null) return warn('quorum', say('check.quorum-unknown'))
  return quorate ? ok('quorum', say('check.quorum-ok')) : block('quorum', say('check.quorum-lost'))
}
