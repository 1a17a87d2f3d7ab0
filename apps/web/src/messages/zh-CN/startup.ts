import { errors } from '@steward/messages/zh-CN/errors'
import type { en } from '../en/startup.ts'
import { actions } from './startup/actions.ts'
import { addresses } from './startup/addresses.ts'
import { cluster } from './startup/cluster.ts'
import { common } from './startup/common.ts'
import { facts } from './startup/facts.ts'
import { findings } from './startup/findings.ts'
import { overview } from './startup/overview.ts'
import { shell } from './startup/shell.ts'

/** The strings that are loaded at start-up. */
export const zhCN = {
  common,
  shell,
  actions,
  addresses,
  facts,
  errors,
  overview,
  cluster,
  findings,
} satisfies Record<keyof typeof en, Record<string, string>>
