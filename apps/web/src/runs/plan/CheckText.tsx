import type { RunCheck } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { translateRuleString, useClusterId } from '../../cluster/index.ts'
import { loadRuleStrings, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { WithLazyStrings } from '../../ui/index.ts'
import { translateRunMessage } from '../run-strings.ts'

type Props = { check: Pick<RunCheck, 'says' | 'problem'> }

/** A check's sentence, with a link to the problem behind it. */
export function CheckText({ check }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { says, problem } = check
  if (!problem) return translateRunMessage(t, says)
  return (
    <>
      {says.params?.['rule'] === undefined ? (
        translateRunMessage(t, says)
      ) : (
        <WithLazyStrings load={loadRuleStrings} fallback="…">
          <WithRule says={says} problem={problem} />
        </WithLazyStrings>
      )}{' '}
      {problem.id !== null && (
        <Link {...paths.finding(cluster, problem.id)} className="link whitespace-nowrap">
          {t('run:showProblem')}
        </Link>
      )}
    </>
  )
}

/** The server names the rule by its id, because the strings of rules are only known here. */
function WithRule({ says, problem }: Required<Props['check']>) {
  const t = useT()
  const wrapped = (rule: string) => translateRunMessage(t, { key: says.key, params: { rule } })
  if (says.key === 'clone.fixed') return wrapped(translateRuleString(t, problem.rule, 'title'))
  if (says.key === 'safety.new-problem')
    return (
      <>
        {wrapped(translateRuleString(t, problem.rule, 'title'))}
        <span className="block text-sm text-ink-2">{translateRuleString(t, problem.rule, 'cost', problem.params)}</span>
      </>
    )
  return says.key === 'safety.unchecked'
    ? t('run:problemUnchecked', { title: translateRuleString(t, problem.rule, 'title') })
    : translateRuleString(t, problem.rule, 'says', problem.params)
}
