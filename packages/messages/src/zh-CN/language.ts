import type { Language } from '../language.ts'

export const language: Language = {
  name: '简体中文',
  intlLocale: 'zh-CN',
  listStyle: 'narrow',
  pluralFormOf: () => 'other',
  listSeparator: '、',
  colon: '：',
  units: { day: '天', hour: '小时', minute: '分钟', second: '秒' },
}
