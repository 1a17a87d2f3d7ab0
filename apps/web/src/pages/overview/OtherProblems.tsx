import type { DiagnosisStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type Problem, ruleInputLabel, useClusterId, useFindings } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useT, localeOf } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Badge, ButtonLink, DotSeparated, UntrustedText } from '../../ui/index.ts'
import { FindingFrame, ProblemList } from '../findings/index.ts'
import { OverviewColumn } from './OverviewColumn.tsx'

const maxShown = 5

/** The problems that are not the headline. Hidden while there are none. */
export function OtherProblems({ problems, followsOne }: { problems: readonly Problem[]; followsOne: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const { rows } = useFindings()
  if (problems.length === 0) return null
  return (
    <OverviewColumn
      label={followsOne ? t('overview:moreProblems', { count: problems.length }) : t('overview:hand')}
      action={
        <Link {...paths.findings(cluster)} className="tap link-action">
          {t('overview:allProblems')}
        </Link>
      }
    >
      <div className="text-base">
        <ProblemList problems={problems.slice(0, maxShown)} all={rows} />
      </div>
    </OverviewColumn>
  )
}

/** Data that the rules could not check: neither fine nor a problem. */
export function UncheckedInputs({ unchecked }: { unchecked: DiagnosisStatus['unchecked'] }) {
  const t = useT()
  const cluster = useClusterId()
  if (unchecked.length === 0) return null
  return (
    <OverviewColumn label={t('overview:notChecked')}>
      {unchecked.map(({ part: inputName, reason, message, rules, since }) => (
        <FindingFrame
          key={inputName}
          flag={<Badge kind="unknown">{t('overview:flag-unknown')}</Badge>}
          essential
          title={ruleInputLabel(t, inputName)}
          detail={
            <DotSeparated>
              {[
                t(
                  reason === 'no-right' || reason === 'needs-sign-in'
                    ? `findings:why-${reason}`
                    : 'findings:why-read-failed',
                ),
                since !== undefined && t('findings:lastRead', { time: formatDateTime(since, localeOf(t)) }),
                t('findings:rulesIn', { count: rules }),
                message !== '' && <UntrustedText text={message} max={160} mono />,
              ]}
            </DotSeparated>
          }
          action={
            <ButtonLink
              {...(reason === 'no-right'
                ? paths.permissions(cluster)
                : reason === 'needs-sign-in'
                  ? paths.backups(cluster)
                  : paths.rules(cluster))}
            >
              {t(reason === 'no-right' ? 'overview:to-permissions' : 'findings:rules')}
            </ButtonLink>
          }
        />
      ))}
    </OverviewColumn>
  )
}
