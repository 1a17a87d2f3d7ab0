import type { GuestDiagnosis } from '@steward/contracts'
import type { DiagnoseOptions } from './options.ts'

const words = {
  en: {
    none: 'No cause found',
    intended: ' (may be on purpose)',
    repair: 'Repair: ',
    skipped: 'Not checked',
    colon: ': ',
  },
  'zh-CN': { none: '未发现原因', intended: '（可能是有意设置）', repair: '修复：', skipped: '未检查', colon: '：' },
}

export function formatGuestReport(
  { causes, symptoms, notChecked }: GuestDiagnosis,
  { locale, evidence }: Pick<DiagnoseOptions, 'locale' | 'evidence'>,
): string {
  const { none, intended, repair, skipped, colon } = words[locale]
  const found = causes.map((cause) => [
    `${cause.headline[locale]}${cause.mayBeIntended ? intended : ''}`,
    cause.detail[locale],
    `${repair}${cause.remedy[locale]}`,
    ...(evidence ? cause.evidence : []),
  ])
  return [
    ...(found.length > 0 ? found : [[none]]),
    ...symptoms.flatMap(({ summary }) => (summary ? [[summary[locale]]] : [])),
    ...(notChecked.length > 0
      ? [[skipped, ...notChecked.map(({ label, reason }) => `${label[locale]}${colon}${reason[locale]}`)]]
      : []),
  ]
    .map((lines) => lines.join('\n  '))
    .join('\n\n')
}
