import { page } from '@steward/causes/repairs'
import type { Absence, ProblemSubject } from '../engine/define-rule.ts'
import { isMissingInput, type RuleInputs } from '../engine/rule-input.ts'

export function whenUpsAnswers({ inputs: { ups } }: { inputs: RuleInputs }): Absence {
  if (isMissingInput(ups)) return 'unchecked'
  return ups.value === null ? 'obsolete' : ups.value.failure ? 'unchecked' : 'gone'
}

/** The shared members of the rules about a UPS. */
export const upsRule = {
  area: 'power',
  causedBy: [],
  needs: ['ups'],
  atOnce: true,
  whenAbsent: whenUpsAnswers,
  effects: { optOut: { from: 'all', reason: 'the UPS is no part of any guest or node' } },
  onlyInTests: 'a user has to add the UPS first',
  fix: 'check-ups',
  repairs: [page('show-ups', 'cluster/power')],
} as const

export const upsSubject = (part?: string): ProblemSubject => ({ kind: 'cluster', id: part ? `ups/${part}` : 'ups' })

/** A problem of the UPS can be known while no node answers, and is not explained by a shutdown. */
export const isAboutUps = ({ subject: { kind, id } }: { subject: ProblemSubject }): boolean =>
  kind === 'cluster' && id.split('/')[0] === 'ups'
