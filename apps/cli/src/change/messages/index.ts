import { commandStrings as en } from './en.ts'
import { commandStrings as zhCN } from './zh-CN.ts'

export const commandStrings = { en, 'zh-CN': zhCN }

export const runStringLoaders = {
  en: async () => (await import('@steward/runbooks/messages/en')).en,
  'zh-CN': async () => (await import('@steward/runbooks/messages/zh-CN')).zhCN,
}
