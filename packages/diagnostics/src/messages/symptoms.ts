import { attachmentsCauses as enAttachments } from './en/causes-attachments.ts'
import { bootCauses as enBoot } from './en/causes-boot.ts'
import { networkCauses as enNetwork } from './en/causes-network.ts'
import { pageCauses as enPage } from './en/causes-page.ts'
import { slowCauses as enSlow } from './en/causes-slow.ts'
import { attachmentsCauses as zhAttachments } from './zh-CN/causes-attachments.ts'
import { bootCauses as zhBoot } from './zh-CN/causes-boot.ts'
import { networkCauses as zhNetwork } from './zh-CN/causes-network.ts'
import { pageCauses as zhPage } from './zh-CN/causes-page.ts'
import { slowCauses as zhSlow } from './zh-CN/causes-slow.ts'
import { symptoms as en } from './en/symptoms.ts'
import { symptoms as zhCN } from './zh-CN/symptoms.ts'

export const symptomStrings = { en, 'zh-CN': zhCN }

export const causeStrings = {
  en: { ...enBoot, ...enNetwork, ...enPage, ...enSlow, ...enAttachments },
  'zh-CN': { ...zhBoot, ...zhNetwork, ...zhPage, ...zhSlow, ...zhAttachments },
}
