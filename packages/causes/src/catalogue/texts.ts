import type { LocalizedText } from '@steward/contracts'
import type { CauseDefinition } from '../define-cause.ts'

/** The texts of a cause, with their placeholders. */
export function textsOf({ en, zh }: CauseDefinition): Record<'title' | 'detail' | 'remedy', LocalizedText> {
  const at = (index: 0 | 1 | 2): LocalizedText => ({ en: en[index], 'zh-CN': zh[index] })
  return { title: at(0), detail: at(1), remedy: at(2) }
}
