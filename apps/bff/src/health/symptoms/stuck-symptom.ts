import type { GuestCause, StuckReply, SymptomResult } from '@steward/contracts'
import type { StuckVerdict } from '@steward/diagnostics'
import { stuckText, writeInEachLanguage } from '../problems/catalogues.ts'
import { toPrintableText } from '../../runtime/printable-text.ts'

/** A task that is doing its work is no fault. */
const withoutCause: ReadonlyMap<string, SymptomResult['state']> = new Map<StuckVerdict, SymptomResult['state']>([
  ['not-stuck', 'nothing-found'],
  ['held-by-task', 'nothing-found'],
  ['shutting-down', 'nothing-found'],
  ['cleanup-after-stop', 'nothing-found'],
  ['cannot-tell', 'not-checked'],
])

/** The diagnosis of a stuck guest in the form of the other symptoms. */
export async function describeStuck(
  stuck: StuckReply | null,
  isComplete: boolean,
): Promise<{ result: SymptomResult; causes: GuestCause[] }> {
  const result = { symptom: 'stuck', summary: null, checks: [] } satisfies Partial<SymptomResult>
  if (!stuck) return { result: { ...result, state: isComplete ? 'not-checked' : 'checking' }, causes: [] }
  const { verdict, params, stations, missing, repairs } = stuck
  const write = (key: string) => writeInEachLanguage((language) => stuckText(key, params, language))
  const title = await write(`verdict-${verdict}`)
  const state = withoutCause.get(verdict)
  if (state)
    return {
      result: { ...result, state, summary: verdict === 'not-stuck' ? null : title },
      causes: [],
    }
  const detail = await write(`more-${verdict}`)
  const blockers = stations.filter((station) => station.state === 'cause')
  const cause: GuestCause = {
    id: verdict,
    symptom: 'stuck',
    check: blockers[0]?.name ?? 'stuck',
    certainty: missing.length === 0 ? 'certain' : 'likely',
    explainsSymptom: true,
    mayBeIntended: verdict === 'hibernated' || verdict === 'paused',
    headline: title,
    title,
    detail,
    evidence: blockers.flatMap(({ evidence }) => (evidence === null ? [] : toPrintableText(evidence, 400))),
    remedy: repairs[0]?.label ?? detail,
    repairs,
  }
  return { result: { ...result, state: missing.length === 0 ? 'cause' : 'likely-cause' }, causes: [cause] }
}
