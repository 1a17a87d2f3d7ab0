import { uncheckedRequest, type FirewallAnswer, type FirewallStatus } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useGuests, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, joinSentences, translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, cx, sanitizeInlineName, SelectField, TextField } from '../../ui/index.ts'
import { pageOfScope } from './scope.ts'
import { protocols, type Question } from './use-question.ts'

type Props = { scope: string; hosts: FirewallStatus['hosts']; question: Question }

export function QuestionBox({ scope, hosts, question: { fields, set, isInvalid, isComplete, query, answer } }: Props) {
  const t = useT()
  const templates = new Set(useGuests().rows.flatMap(({ id, template }) => (template ? `guest/${id}` : [])))
  const nameOf = ({ id, name }: Props['hosts'][number]) =>
    id === 'browser' || id === 'steward' ? t(`firewall:${id}`) : sanitizeInlineName(name, 63)
  const option = (host: Props['hosts'][number], value = host.id, address = host.addresses[0]) => (
    <option key={`${host.id} ${value}`} value={value}>
      {[nameOf(host), address].filter(Boolean).join(' · ')}
    </option>
  )
  const optionsOf = (host: Props['hosts'][number]) => [
    option(host),
    ...host.addresses.slice(1).map((address) => option(host, address, address)),
  ]
  const targets = hosts.filter(({ id }) => (scope === 'datacenter' ? id.includes('/') : id === scope))
  // The sender's IP version selects among one address of each.
  const hasChoice =
    targets.flatMap(({ addresses }) => addresses.filter((address) => !address.includes(':'))).length > 1 ||
    scope === 'datacenter'
  return (
    <section
      aria-label={t('firewall:question')}
      className="grid grid-cols-1 items-center gap-x-6 gap-y-3 rounded-md border border-line-2 bg-sheet p-4 max-sm:px-3 lg:grid-cols-[minmax(0,5fr)_minmax(0,6fr)]"
    >
      <div className="grid grid-cols-2 gap-x-2 gap-y-3 sm:grid-cols-[minmax(0,1fr)_6.5rem_6rem]">
        <div className="grid grid-cols-1 gap-3 max-sm:col-span-2">
          <SelectField
            label={t('firewall:sender')}
            value={fields.from}
            onChange={({ target }) => set({ from: target.value })}
          >
            {hosts.slice(0, 2).flatMap(optionsOf)}
            <option value="">{t('firewall:otherAddress')}</option>
            {hosts
              .slice(2)
              .filter(({ id }) => id !== scope && !templates.has(id))
              .flatMap(optionsOf)}
          </SelectField>
          {fields.from === '' && (
            <TextField
              label={t('firewall:address')}
              ascii
              value={fields.address}
              error={isInvalid.address && fields.address !== '' ? t('firewall:addressRule') : null}
              onChange={({ target }) => set({ address: target.value })}
            />
          )}
        </div>
        <TextField
          label={t('firewall:port')}
          inputMode="numeric"
          disabled={fields.protocol === 'ping'}
          value={fields.protocol === 'ping' ? '' : fields.port}
          error={isInvalid.port && fields.port !== '' ? t('firewall:portRule') : null}
          onChange={({ target }) => set({ port: target.value })}
        />
        <SelectField
          label={t('firewall:protocol')}
          value={fields.protocol}
          onChange={({ target }) => set({ protocol: target.value })}
        >
          {protocols.map((protocol) => (
            <option key={protocol} value={protocol}>
              {protocol === 'ping' ? 'Ping' : protocol.toUpperCase()}
            </option>
          ))}
        </SelectField>
        {hasChoice && (
          <div className="max-sm:col-span-2">
            <SelectField
              label={t('firewall:target')}
              value={fields.to}
              onChange={({ target }) => set({ to: target.value })}
            >
              {targets.flatMap(optionsOf)}
            </SelectField>
          </div>
        )}
      </div>
      <div
        aria-live="polite"
        className="grid min-h-20 grid-cols-1 content-center border-line max-lg:border-t max-lg:pt-3 lg:border-s lg:ps-6"
      >
        {answer ? (
          <Answer scope={scope} answer={answer} />
        ) : !isComplete ? (
          <p className="text-sm text-ink-3">{t('firewall:incomplete')}</p>
        ) : (
          <QueryBoundary query={query} rows={1} />
        )}
      </div>
    </section>
  )
}

function Answer({
  scope,
  answer: { answer, headline, details, decidedBy, proposal },
}: {
  scope: string
  answer: FirewallAnswer
}) {
  const t = useT()
  const cluster = useClusterId()
  const isOffered = useOfferedRunbooks().has('firewall-rule-create')
  const owner = decidedBy.scope.startsWith('group/') ? 'datacenter' : decidedBy.scope
  const isElsewhere = owner !== scope && ['rule', 'policy', 'blacklist', 'ip-filter', 'ndp'].includes(decidedBy.kind)
  return (
    <div className="flex items-center gap-x-4 gap-y-2 max-sm:flex-wrap">
      <div className="grid min-w-0 grow gap-0.5 wrap-anywhere">
        <p className={cx('text-lg font-medium', answer === 'unknown' && 'text-ink-2')}>
          {translateRunMessage(t, headline)}
        </p>
        {details.length > 0 && (
          <p className="text-sm text-ink-2">{joinSentences(details.map((says) => translateRunMessage(t, says)))}</p>
        )}
        <p className="text-xs text-ink-3">{t('firewall:limits')}</p>
        {isElsewhere && (
          <p className="text-sm">
            <Link {...pageOfScope(cluster, owner)} className="link-action tap">
              {t('firewall:openDeciding')}
            </Link>
          </p>
        )}
      </div>
      {proposal && isOffered && (
        <div className="shrink-0">
          <Button
            variant="primary"
            onClick={() => confirmRun(cluster, uncheckedRequest(proposal), translateRunMessage(t, proposal.title))}
          >
            {translateRunMessage(t, proposal.title)}
          </Button>
        </div>
      )}
    </div>
  )
}
