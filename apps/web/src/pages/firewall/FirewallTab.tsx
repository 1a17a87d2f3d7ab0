import type { FirewallAnswer, FirewallStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ComponentProps } from 'react'
import { toApiError } from '../../api/index.ts'
import { ErrorNotice, PveQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { FoldedSection, Loading, sanitizeInlineName } from '../../ui/index.ts'
import { ResourceList } from '../resources/index.ts'
import { FirewallLog } from './FirewallLog.tsx'
import { QuestionBox } from './QuestionBox.tsx'
import { RuleTables } from './RuleTables.tsx'
import { pageOfScope, permissionToRead, versionsOfScope } from './scope.ts'
import { Switches } from './Switches.tsx'
import { useFirewallList, useFirewallStatus } from './use-firewall.ts'
import { useQuestion } from './use-question.ts'

export function FirewallTab({ scope }: { scope: string }) {
  const query = useFirewallStatus(scope)
  const rules = useFirewallList('firewall-rule', scope)
  if (rules.isPending) return <Loading rows={6} />
  const hasRules = rules.data?.data.rows.some(({ settings }) => settings['enable'] !== '0') ?? false
  return (
    <PveQueryBoundary query={query} right={permissionToRead(scope)}>
      {(status) => (
        <div className="grid grid-cols-1 gap-3 pt-3 pb-7">
          {query.error && <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />}
          <Switches scope={scope} switches={status.switches} hasRules={hasRules} />
          <Sections scope={scope} status={status} />
        </div>
      )}
    </PveQueryBoundary>
  )
}

type Props = { scope: string; status: FirewallStatus }

function Sections({ scope, status }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const question = useQuestion(scope, status)
  const isNode = scope.startsWith('node/')
  const Tables = isNode && status.policies ? NodeRuleTables : RuleTables
  const names = (['firewall-ipset', 'firewall-alias'] as const).map((kind) => (
    <ResourceList key={kind} kind={kind} scope={scope} />
  ))
  return (
    <>
      <QuestionBox scope={scope} hosts={status.hosts} question={question} />
      <div>
        <Tables scope={scope} policies={status.policies} answer={question.answer} />
        <Options scope={scope} status={status} />
        {scope === 'datacenter' ? (
          <>
            {names}
            <ResourceList kind="firewall-group" />
            <GroupRules answer={question.answer} />
          </>
        ) : (
          <FoldedSection label={t('firewall:names')}>
            {!isNode && names}
            <Link {...pageOfScope(cluster, 'datacenter')} className="link-action tap">
              {t('firewall:sharedNames')}
            </Link>
          </FoldedSection>
        )}
        <FoldedSection label={t('firewall:log')}>
          <FirewallLog scope={scope} />
        </FoldedSection>
      </div>
    </>
  )
}

function NodeRuleTables(props: ComponentProps<typeof RuleTables>) {
  const { data, error, refetch } = useFirewallList('firewall-rule', 'datacenter')
  return (
    <>
      {error && <ErrorNotice error={toApiError(error)} onAgain={() => void refetch()} />}
      <RuleTables {...props} inherited={data?.data.rows} />
    </>
  )
}

function GroupRules({ answer }: { answer: FirewallAnswer | undefined }) {
  const t = useT()
  return useFirewallList('firewall-group', 'datacenter').data?.data.rows.map(({ id }) => (
    <FoldedSection
      key={id}
      label={t('firewall:rulesOf', { name: sanitizeInlineName(id) })}
      open={answer?.decidedBy.scope === `group/${id}`}
    >
      <RuleTables scope={`group/${id}`} answer={answer} />
    </FoldedSection>
  ))
}

function Options({ scope, status: { options, builtIn } }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const editor = useOpenEditor()
  const mayEdit = useOfferedRunbooks().has('firewall-options')
  return (
    <section aria-label={t('firewall:builtIn')} className="border-t border-line py-3 text-sm">
      <div className="flex gap-x-5 gap-y-2 max-sm:flex-wrap">
        <p className="grow text-ink-3 max-sm:w-full">
          <b className="me-1.5 font-semibold text-ink">{t('firewall:builtIn')}</b>{' '}
          {builtIn.map((says) => translateRunMessage(t, says)).join(' · ')}
        </p>
        {mayEdit && (
          <button
            type="button"
            data-edit="options"
            className="tap shrink-0 cursor-pointer self-start link-action"
            onClick={() => editor.setOpen('options')}
          >
            {t('firewall:editOptions')}
          </button>
        )}
        <Link {...versionsOfScope(cluster, scope)} className="link-action tap shrink-0 self-start">
          {t('resources:versions')}
        </Link>
      </div>
      {editor.open && (
        <InlineRun
          title={t('firewall:editOptions')}
          runbook="firewall-options"
          given={{ scope }}
          config={options}
          label={t('guestSettings:apply')}
          onClose={editor.close}
        />
      )}
    </section>
  )
}
