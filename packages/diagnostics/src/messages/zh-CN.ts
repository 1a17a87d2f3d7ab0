import { help } from './zh-CN/help.ts'
import { rules } from './zh-CN/rules.ts'

/** All Chinese strings. Pages load `rules` and `help` separately, on demand. */
export const zhCN = { rules, ...help } as const
