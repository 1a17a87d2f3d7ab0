import { Link } from '@tanstack/react-router'
import { Suspense } from 'react'
import { type Problem, problemTitleOf, translateRuleString, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { StatusIcon, WithRuleStrings } from '../../ui/index.ts'
import { ProblemFixButton, useNamedProblem } from '../findings/index.ts'
import { OverviewColumn } from './OverviewColumn.tsx'

const maxShown = 2

/** Problems that can wait. */
export function Notices({ notices }: { notices: readonly Problem[] }) {
  const t = useT()
  const cluster = useClusterId()
  const more = notices.length - maxShown
  return (
    <OverviewColumn
      label={t('overview:notices')}
      action={
        more > 0 && (
          <Link {...paths.findings(cluster)} className="tap link-action">
            {t('overview:moreNotices', { count: more })}
          </Link>
        )
      }
    >
      {notices.length === 0 ? (
        <p className="py-1.25 text-ink-3">{t('overview:noNotices')}</p>
      ) : (
        <WithRuleStrings rows={2}>
          <ul>
            {notices.slice(0, maxShown).map((problem) => (
              <Notice key={problem.id} problem={problem} />
            ))}
          </ul>
        </WithRuleStrings>
      )}
    </OverviewColumn>
  )
}

function Notice({ problem }: { problem: Problem }) {
  const t = useT()
  const cluster = useClusterId()
  const title = problemTitleOf(t, useNamedProblem(problem))
  const cost = translateRuleString(t, problem.rule, 'cost', problem.rows.length === 1 ? problem.rows[0]?.params : {})
  const details = paths.finding(cluster, problem.id)
  return (
    <li className="grid grid-cols-[0.75rem_minmax(0,1fr)_auto] items-start gap-x-2 pt-1.25 pb-2.5 *:[svg]:mt-1">
      <StatusIcon name="notice" />
      <Link {...details} className="link-quiet line-clamp-2 wrap-anywhere" title={title}>
        {title}
      </Link>
      <span>
        <Suspense>
          <ProblemFixButton
            problem={problem}
            variant="link"
            otherwise={
              <Link {...details} className="tap link-action">
                {problem.rows.length > 1 ? t('findings:showAll', { count: problem.rows.length }) : t('findings:next')}
              </Link>
            }
          />
        </Suspense>
      </span>
      <p className="col-span-2 col-start-2 text-xs text-ink-3 sm:truncate" title={cost}>
        {cost}
      </p>
    </li>
  )
}
