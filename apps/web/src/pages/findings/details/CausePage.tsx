import { type FindingRow, type Repair, uncheckedRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { Suspense } from 'react'
import { useNow } from '../../../api/index.ts'
import {
  badgeKindBySeverity,
  findingDisplayState,
  type Problem,
  problemLeadOf,
  problemTitleOf,
  subjectNameOf,
  translateRuleString,
  useClusterId,
} from '../../../cluster/index.ts'
import { loadVersionStrings, useT } from '../../../messages/index.ts'
import { Evidence, Remedy, RepairButtons, RuledOut } from '../../../repairs/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  AwaitStrings,
  Badge,
  Crumbs,
  FoldedSection,
  HeadlineClauses,
  Loading,
  PageHead,
  ResultColumn,
  ResultColumns,
  type ResultLine,
  Section,
  WithHelpStrings,
} from '../../../ui/index.ts'
import { FindingGuide, FindingNotes } from './FindingDetails.tsx'
import { FindingEvidence } from '../evidence/FindingEvidence.tsx'
import { LatestChange, usePrecedingChanges } from '../LatestChange.tsx'
import { MarkSeenButton } from '../MarkSeenButton.tsx'
import { OtherWays } from './OtherWays.tsx'
import { PrecedingBoot, usePrecedingBoot } from './PrecedingBoot.tsx'
import { ProblemAge } from '../ProblemAge.tsx'
import { ProblemFixButton } from '../ProblemFixButton.tsx'
import { ProblemMenu } from '../ProblemMenu.tsx'
import { SubjectLink } from './SubjectLink.tsx'
import { useWithGuestNames } from '../use-guest-names.ts'
import { repairPreviews } from './problem-parts.ts'

type Props = { row: FindingRow; explanation: NonNullable<FindingRow['explanation']>; all: readonly FindingRow[] }

/** A problem that is about a failure: its cause with the repair beside it, then the evidence. */
export function CausePage(props: Props) {
  const t = useT()
  const { row, explanation } = props
  return (
    <>
      <CauseHead row={row} />
      <div className="grid grid-cols-1 gap-y-1 border-t-2 border-ink pt-3">
        <FindingNotes row={row} />
        <Evidence {...explanation} />
        <Suspense fallback={<Loading rows={4} />}>
          <AwaitStrings load={loadVersionStrings}>
            <CauseColumns {...props} />
            <FoldedSection label={t('causes:more')}>
              <WithHelpStrings rows={4}>
                <div className="grid grid-cols-1 gap-4">
                  {!explanation.cause?.isConclusive && <FindingGuide row={row} />}
                  <FindingEvidence row={row} />
                </div>
              </WithHelpStrings>
            </FoldedSection>
          </AwaitStrings>
        </Suspense>
      </div>
    </>
  )
}

function CauseHead({ row }: Pick<Props, 'row'>) {
  const t = useT()
  const cluster = useClusterId()
  const named = useWithGuestNames()(row)
  const problem: Problem = { ...row, state: findingDisplayState(row, useNow()), rows: [named] }
  const isResolved = problem.state === 'resolved'
  const title = problemTitleOf(t, problem)
  return (
    <>
      <Crumbs label={t('findings:title')}>
        <Link {...paths.findings(cluster)}>{t('findings:title')}</Link>
      </Crumbs>
      <div className="mb-1.5 flex flex-wrap items-center gap-x-2 text-xs text-ink-3">
        <Badge kind={isResolved ? 'ok' : badgeKindBySeverity[row.severity]}>
          {t(isResolved ? 'findings:state-resolved' : `findings:severity-${row.severity}`)}
        </Badge>
        <ProblemAge row={row} />
        <SubjectLink row={named} />
      </div>
      <PageHead
        title={title}
        size="headline"
        lead={isResolved ? undefined : problemLeadOf(t, problem)}
        aside={
          !isResolved && (
            <div className="flex items-center gap-2 max-sm:*:not-last:flex-1">
              <ProblemFixButton problem={problem} variant="primary" otherwise={null} />
              <MarkSeenButton rows={[row]} />
              <ProblemMenu problem={problem} />
            </div>
          )
        }
      >
        <HeadlineClauses text={title} />
      </PageHead>
    </>
  )
}

/** The evidence has its own link to the log. */
const isLogLink = (repair: Repair): boolean => repair.kind === 'page' && repair.path.startsWith('activity/')

const objectOf = ({ subject: { kind, id } }: FindingRow): string =>
  `${kind} ${kind === 'storage' ? id : id.split('/')[0]}`

function CauseColumns({ row, explanation: { cause, ruledOut, source }, all }: Props) {
  const t = useT()
  const named = useWithGuestNames()
  const boot = usePrecedingBoot(row)
  const preceding = usePrecedingChanges(row)
  const [first, ...others] = row.repairs ?? []
  const request = first?.kind === 'plan' ? uncheckedRequest(first) : null
  const Preview = request && repairPreviews[request.runbook]
  const effects = all
    .filter(({ under, resolvedAt, severity }) => under === row.id && resolvedAt === null && severity !== 'notice')
    // Problems of the same guest or node only restate this one.
    .filter((effect) => objectOf(effect) !== objectOf(row))
    .map(named)
    .map((effect): ResultLine => ({
      mark: badgeKindBySeverity[effect.severity],
      text: translateRuleString(t, effect.rule, 'says', effect.params),
      action: <ProblemFixButton problem={{ rows: [effect] }} variant="link" otherwise={null} />,
    }))
  const cost = {
    text: translateRuleString(t, row.rule, 'cost', named(row).params),
    // With a log, the rule's details only repeat the evidence.
    small: source ? undefined : translateRuleString(t, row.rule, 'detail', named(row).params),
  }
  return (
    <ResultColumns>
      {(preceding.hasAny || boot) && (
        <Section bare label={t('versions:changedBefore')}>
          {boot && <PrecedingBoot {...boot} />}
          <LatestChange row={row} preceding={preceding} />
        </Section>
      )}
      {row.resolvedAt === null && (
        <>
          <ResultColumn
            label={t('findings:effects')}
            lines={ruledOut.length > 0 || !cause?.detail ? effects : [...effects, cost]}
          />
          <RuledOut ruledOut={ruledOut} />
          <Remedy cause={cause}>
            {Preview && <Preview request={request} />}
            <RepairButtons
              repairs={others.filter((repair) => !isLogLink(repair))}
              name={subjectNameOf(row)}
              variant="plain"
            />
            {!cause?.isConclusive && <OtherWays row={row} />}
          </Remedy>
        </>
      )}
    </ResultColumns>
  )
}
