import type { GuestCause, GuestDiagnosis, GuestRow, LocalizedText, SymptomResult } from '@steward/contracts'
import { useLocale } from '../../../messages/index.ts'
import { cleanText } from '../../../ui/index.ts'
import type { DiagnosisSource } from './use-diagnosis.ts'
import type { Repairing } from './use-repair.ts'

/** What the parts of the page share. `result` and `cause` are those of the shown symptom. */
export type DiagnosisView = {
  guest: GuestRow
  diagnosis: GuestDiagnosis
  result: SymptomResult | undefined
  cause: GuestCause | undefined
  source: DiagnosisSource
  repairing: Repairing
}

/** The server's texts contain names, and output from inside the guest. */
export function useServerText(): (text: LocalizedText) => string {
  const { locale } = useLocale()
  return (text) => cleanText(text[locale], 600).plain
}
