import { actions } from './actions.ts'
import { addresses } from './addresses.ts'
import { cluster } from './cluster.ts'
import { common } from './common.ts'
import { errors } from './errors.ts'
import { facts } from './facts.ts'
import { findings } from './findings.ts'
import { overview } from './overview.ts'
import { shell } from './shell.ts'

/** The strings that are loaded at start-up. */
export const en = {
  common,
  shell,
  actions,
  addresses,
  facts,
  errors,
  overview,
  cluster,
  findings,
} as const
