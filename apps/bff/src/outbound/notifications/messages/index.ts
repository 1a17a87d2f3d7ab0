import * as en from './en.ts'
import * as zhCN from './zh-CN.ts'

export const notificationStrings = { en, 'zh-CN': zhCN }
