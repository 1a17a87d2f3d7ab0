import { boardStrings as en } from './en.ts'
import { boardStrings as zhCN } from './zh-CN.ts'

export const boardStrings = { en, 'zh-CN': zhCN }
