import { labels as en } from './en.ts'
import { labels as zhCN } from './zh-CN.ts'

export const labels = { en, 'zh-CN': zhCN }
