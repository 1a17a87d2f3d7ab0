import { reportStrings as en } from './en.ts'
import { reportStrings as zhCN } from './zh-CN.ts'

export const reportStrings = { en, 'zh-CN': zhCN }
