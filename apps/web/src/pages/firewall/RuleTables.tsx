import type { FirewallAnswer, FirewallStatus, ResourceRow } from '@steward/contracts'
import { toApiError } from '../../api/index.ts'
import { ErrorNotice, PveQueryBoundary } from '../../cluster/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { cx } from '../../ui/index.ts'
import { PolicyRow, RuleRow, ruleColumns, type Direction } from './RuleRow.tsx'
import { permissionToRead } from './scope.ts'
import { useFirewallList } from './use-firewall.ts'

type Props = {
  scope: string
  /** Left out for a security group. */
  policies?: FirewallStatus['policies']
  /** The datacenter's rules, which follow those of a node. */
  inherited?: readonly ResourceRow[] | undefined
  answer: FirewallAnswer | undefined
}

/** A rule that includes a security group applies in both directions. */
const inDirection = (rows: readonly ResourceRow[], direction: Direction) =>
  rows.filter(({ settings: { type } }) => type === direction || (type === 'group' && direction !== 'forward'))

export function RuleTables(props: Props) {
  const query = useFirewallList('firewall-rule', props.scope)
  return (
    <PveQueryBoundary query={query} right={permissionToRead(props.scope)}>
      {({ rows }) => (
        <>
          {query.error && <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />}
          <RuleTable {...props} rows={rows} direction="in" />
          <RuleTable {...props} rows={rows} direction="out" />
          {inDirection([...rows, ...(props.inherited ?? [])], 'forward').length > 0 && (
            <RuleTable {...props} rows={rows} direction="forward" />
          )}
        </>
      )}
    </PveQueryBoundary>
  )
}

function RuleTable({
  scope,
  policies,
  inherited = [],
  answer,
  rows,
  direction,
}: Props & { rows: readonly ResourceRow[]; direction: Direction }) {
  const t = useT()
  const editor = useOpenEditor()
  const mayAdd = useOfferedRunbooks().has('firewall-rule-create')
  const [label, add] = [t(`firewall:direction-${direction}`), `${scope} ${direction}`]
  const relevant = answer?.decidedBy.direction === direction ? answer : undefined
  const policyScope = scope.startsWith('node/') ? 'datacenter' : scope
  const rowsOf = (owner: string, all: readonly ResourceRow[]) =>
    inDirection(all, direction).map((row) => (
      <RuleRow
        key={`${owner} ${row.id}`}
        {...{ row, editor }}
        scope={owner}
        isInherited={owner !== scope}
        note={relevant?.rules.find((note) => note.scope === owner && note.id === row.id)}
      />
    ))
  return (
    <section
      aria-label={scope.startsWith('group/') ? `${scope.slice('group/'.length)}: ${label}` : label}
      className="grid grid-cols-1 pb-4 text-sm"
    >
      <div className={cx(ruleColumns, 'min-h-9 border-b border-line-2 touch:min-h-13')}>
        <h2 className="font-semibold max-md:col-span-2">{label}</h2>
        {(['what', direction === 'out' ? 'to' : 'from', 'forQuestion'] as const).map((key) => (
          <span key={key} aria-hidden className="text-xs text-ink-3 max-md:hidden">
            {(key !== 'forQuestion' || relevant?.rules.some((note) => note.scope === scope)) && t(`firewall:${key}`)}
          </span>
        ))}
        {mayAdd && (
          <button
            type="button"
            data-edit={add}
            className="tap cursor-pointer justify-self-end link-action"
            onClick={() => editor.setOpen(add)}
          >
            {t('firewall:addRule')}
          </button>
        )}
      </div>
      {editor.open === add && (
        <InlineRun
          title={t('firewall:addRule')}
          label={t('firewall:addRule')}
          runbook="firewall-rule-create"
          given={{ scope, ...(direction !== 'in' && { type: direction }) }}
          onClose={editor.close}
        />
      )}
      <ul>
        {rowsOf(scope, rows)}
        {rowsOf('datacenter', inherited)}
        {policies && (
          <PolicyRow
            scope={policyScope}
            {...{ direction, editor }}
            policy={policies[direction]}
            decides={relevant?.decidedBy.kind === 'policy' && relevant.decidedBy.scope === policyScope}
          />
        )}
      </ul>
    </section>
  )
}
