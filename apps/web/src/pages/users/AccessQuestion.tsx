import { uncheckedRequest, type AccessAnswer, type ResourceAction } from '@steward/contracts'
import { useQueries, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { AclPathField } from '../../access/index.ts'
import { apiQuery } from '../../api/index.ts'
import { resourceQuery, resourcesOn, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { InlineRun, useAfterChanges } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun, translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { Disclosure, sanitizeInlineName, SelectField, StatusLabel } from '../../ui/index.ts'

/** What one user or token can do in one place, with the entry that decides. */
export function AccessQuestion() {
  const t = useT()
  const cluster = useClusterId()
  const [holder, setHolder] = useState('')
  const [typedPath, setPath] = useState('/vms')
  const path = `/${typedPath.trim().split('/').filter(Boolean).join('/')}`
  const isValid = /^[\w./-]{1,200}$/.test(path)
  const lists = useQueries({ queries: (['user', 'api-token'] as const).map((kind) => resourceQuery(cluster, kind)) })
  const query = useQuery({
    ...apiQuery('checkAccess', { params: { cluster }, query: { holder, path } }),
    enabled: holder !== '' && isValid,
    staleTime: 0,
  })
  useAfterChanges(resourcesOn('cluster/users'), () => {
    for (const each of [query, ...lists]) if (each.isEnabled) void each.refetch()
  })
  return (
    <section aria-label={t('users:why')} className="grid grid-cols-1 gap-3 pb-4 text-sm">
      <div className="grid max-w-160 grid-cols-1 items-start gap-3 sm:grid-cols-2">
        <SelectField label={t('users:who')} value={holder} onChange={({ target }) => setHolder(target.value)}>
          <option value="">{t('run:choose')}</option>
          {lists
            .flatMap((list) => list.data?.rows ?? [])
            .map(({ id }) => (
              <option key={id} value={id}>
                {sanitizeInlineName(id, 130)}
              </option>
            ))}
        </SelectField>
        <AclPathField
          label={t('users:where')}
          value={typedPath}
          onChange={setPath}
          error={isValid ? undefined : translateRunMessage(t, { key: 'rule.acl-path' })}
        />
      </div>
      {query.isEnabled && (
        <QueryBoundary query={query} rows={4}>
          {(data) => (
            <div key={`${holder} ${path}`}>
              <Answers answers={[data.signIn, ...data.abilities]} />
              <Disclosure summary={t('users:allPrivileges')}>
                <Answers answers={data.privileges} />
              </Disclosure>
            </div>
          )}
        </QueryBoundary>
      )}
    </section>
  )
}

const marks = { yes: 'ok', no: 'off', unknown: 'unknown' } as const

function Answers({ answers }: { answers: readonly AccessAnswer[] }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const [form, setForm] = useState<ResourceAction | null>(null)
  const open = (repair: ResourceAction) =>
    repair.opensForm
      ? setForm(repair)
      : confirmRun(cluster, uncheckedRequest(repair), translateRunMessage(t, repair.title))
  const sameReasons = Map.groupBy(answers, ({ answer, reason }) => JSON.stringify([answer, reason]))
  return (
    <>
      <ul className="pb-2">
        {[...sameReasons].map(([key, [first, ...others]]) => {
          if (!first) return null
          const { answer, reason, repair } = first
          return (
            <li
              key={key}
              className="grid grid-cols-1 items-start justify-items-start gap-x-4 gap-y-1 border-t border-line py-2 wrap-anywhere md:grid-cols-[6rem_minmax(0,1fr)_minmax(0,1fr)_8rem]"
            >
              <StatusLabel mark={marks[answer]}>
                {t(answer === 'unknown' ? 'users:unknown' : `resources:${answer}`)}
              </StatusLabel>
              <b className="font-medium">
                {[first, ...others].map(({ label }) => translateRunMessage(t, label)).join(' · ')}
              </b>
              <span className="text-ink-2">{translateRunMessage(t, reason)}</span>
              {repair && offered.has(uncheckedRequest(repair).runbook) && (
                <button
                  type="button"
                  className="tap cursor-pointer link-action md:justify-self-end"
                  onClick={() => open(repair)}
                >
                  {translateRunMessage(t, repair.title)}
                </button>
              )}
            </li>
          )
        })}
      </ul>
      {form && (
        <InlineRun
          key={JSON.stringify(form)}
          title={translateRunMessage(t, form.title)}
          label={translateRunMessage(t, form.title)}
          runbook={uncheckedRequest(form).runbook}
          given={Object.fromEntries(Object.entries(form.input).map(([name, value]) => [name, String(value)]))}
          onClose={() => setForm(null)}
        />
      )}
    </>
  )
}
