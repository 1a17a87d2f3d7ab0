import { scheduleNames as en } from './en.ts'
import { scheduleNames as zhCN } from './zh-CN.ts'

export const scheduleNames = { en, 'zh-CN': zhCN }
