import type { GuestDiagnosis } from '@steward/contracts'
import { languages } from '@steward/messages'
import { reportStrings } from './messages/index.ts'
import type { DiagnoseOptions } from './options.ts'

export function formatGuestReport(
  { causes, symptoms, notChecked }: GuestDiagnosis,
  { locale, evidence }: Pick<DiagnoseOptions, 'locale' | 'evidence'>,
): string {
  const { noCause, intended, repair, skipped } = reportStrings[locale]
  const { colon } = languages[locale]
  const found = causes.map((cause) => [
    `${cause.headline[locale]}${cause.mayBeIntended ? intended : ''}`,
    cause.detail[locale],
    `${repair}${cause.remedy[locale]}`,
    ...(evidence ? cause.evidence : []),
  ])
  return [
    ...(found.length > 0 ? found : [[noCause]]),
    ...symptoms.flatMap(({ summary }) => (summary ? [[summary[locale]]] : [])),
    ...(notChecked.length > 0
      ? [[skipped, ...notChecked.map(({ label, reason }) => `${label[locale]}${colon}${reason[locale]}`)]]
      : []),
  ]
    .map((lines) => lines.join('\n  '))
    .join('\n\n')
}
