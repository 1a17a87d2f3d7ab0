import { localizerOf } from '@steward/messages'
import { phrases as en } from './en/phrases.ts'
import { phrases as zhCN } from './zh-CN/phrases.ts'

export const phrase = localizerOf({ en, 'zh-CN': zhCN })
