import { help } from './en/help.ts'
import { rules } from './en/rules.ts'

/** All English strings. Pages load `rules` and `help` separately, on demand. */
export const en = { rules, ...help } as const
