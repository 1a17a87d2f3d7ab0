import type { ByRunbook } from '@steward/contracts'
import { readRebuildDetails } from '../../rebuild/saved-settings/run-details.ts'

/** What the replies with a runbook's plan or run show besides what is stored. */
export const ownDetails: ByRunbook<typeof readRebuildDetails> = { 'node-rebuild': readRebuildDetails }
