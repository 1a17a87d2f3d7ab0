import { explanations as enExplanations } from './en/explanations.ts'
import { repairLabels as enRepairLabels } from './en/repair-labels.ts'
import { explanations as zhExplanations } from './zh-CN/explanations.ts'
import { repairLabels as zhRepairLabels } from './zh-CN/repair-labels.ts'

export const explanations = { en: enExplanations, 'zh-CN': zhExplanations }
export const repairLabels = { en: enRepairLabels, 'zh-CN': zhRepairLabels }
