import type { ApplicationPlan } from '@steward/contracts'
import { linkHostOf } from '../../addresses/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { joinSentences } from '../../runs/index.ts'
import { ResultColumn, ResultColumns } from '../../ui/index.ts'
import { changeLines, coveredLines, outsideLines } from './coverage-lines.ts'
import { inline } from './names.ts'

export const planLeadOf = ({ coverage, webPage }: ApplicationPlan, t: T): string =>
  joinSentences([
    t('applications:planDown'),
    t(`applications:plan-${coverage.method}`, {
      what: webPage === null ? t('applications:itsContainers') : inline(linkHostOf(webPage)),
    }),
  ])

/** What an update changes, what a rollback covers, and what it leaves. */
export function ApplicationPlanColumns({ plan }: { plan: ApplicationPlan }) {
  const t = useT()
  const guest = inline(plan.guest)
  return (
    <ResultColumns>
      <ResultColumn label={t('applications:changes')} lines={changeLines(plan, t)} />
      <ResultColumn label={t('applications:covers')} lines={coveredLines(plan.coverage, guest, t)} />
      <ResultColumn label={t('applications:notCovered')} lines={outsideLines(plan.coverage, guest, t)} />
    </ResultColumns>
  )
}
