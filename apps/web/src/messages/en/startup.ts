import type { ErrorCode } from '@steward/contracts'
import { errors } from '@steward/messages/en/errors'
import { actions } from './startup/actions.ts'
import { addresses } from './startup/addresses.ts'
import { cluster } from './startup/cluster.ts'
import { common } from './startup/common.ts'
import { facts } from './startup/facts.ts'
import { findings } from './startup/findings.ts'
import { overview } from './startup/overview.ts'
import { shell } from './startup/shell.ts'

/** The strings that are loaded at start-up. */
export const en = {
  common,
  shell,
  actions,
  addresses,
  facts,
  errors: errors satisfies Record<ErrorCode, string>,
  overview,
  cluster,
  findings,
} as const
