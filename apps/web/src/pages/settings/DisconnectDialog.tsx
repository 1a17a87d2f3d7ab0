import type { CallResult, Connection } from '@steward/contracts'
import { localizeListSeparators } from '@steward/messages'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, apiQuery, refreshSession, useSubmit } from '../../api/index.ts'
import { DialogForm, QueryBoundary } from '../../cluster/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { CheckField, CodeBlock, Disclosure, Loading, Notice } from '../../ui/index.ts'
import { PlannedCalls } from '../setup/index.ts'

export function DisconnectDialog({ connection, onClose }: { connection: Connection; onClose: () => void }) {
  const t = useT()
  const navigate = useNavigate()
  const { id, name } = connection
  const [removeReader, setRemoveReader] = useState(false)
  const [leavesTokens, setLeavesTokens] = useState(false)
  const [results, setResults] = useState<readonly CallResult[]>([])
  const plan = useQuery(
    apiQuery('planRemoval', { params: { cluster: id }, query: { removeReader: `${removeReader}` } }),
  )
  const submit = useSubmit(async () => {
    const reply = await api.removeConnection({ params: { cluster: id }, body: { removeReader, leavesTokens } })
    setResults(reply.results)
    if (!reply.ok) return
    await refreshSession()
    await invalidate('listConnections')
    await navigate(paths.clusterSettings())
  })
  const hasFailed = results.some(({ outcome }) => outcome === 'failed')
  return (
    <DialogForm
      onClose={onClose}
      title={t('settings:disconnectAsk', { name })}
      lead={<p>{t('settings:disconnectLead')}</p>}
      submit={submit}
      action={t('settings:disconnectGo', { name })}
      cancelLabel={t('settings:keep')}
      variant="danger"
    >
      <p className="text-sm text-ink-2">{t('settings:disconnectSnapshots')}</p>
      <SshAccessLeft cluster={id} />
      {connection.madeReader && (
        <CheckField
          label={t('settings:disconnectReader')}
          checked={removeReader}
          onChange={(event) => setRemoveReader(event.target.checked)}
        />
      )}
      <QueryBoundary query={plan} keepsContent>
        {(calls) =>
          calls.length === 0 ? (
            <p className="text-sm text-ink-2">{t('settings:disconnectUnchanged')}</p>
          ) : (
            <>
              <p className="text-sm text-ink-2">
                {t(leavesTokens ? 'settings:disconnectByHand' : 'settings:disconnectPlan')}
              </p>
              <Disclosure summary={t('settings:disconnectCalls')} open={leavesTokens || hasFailed}>
                {/* Steward keeps a user or role that is still in use, perhaps by a second Steward. A command would not. */}
                <PlannedCalls
                  calls={leavesTokens ? calls.filter(({ purpose }) => purpose === 'remove-token') : calls}
                  results={results}
                />
              </Disclosure>
              {hasFailed && <Notice tone="critical">{t('settings:disconnectFailed')}</Notice>}
              <CheckField
                label={t('settings:disconnectLeave')}
                checked={leavesTokens}
                onChange={(event) => setLeavesTokens(event.target.checked)}
              />
            </>
          )
        }
      </QueryBoundary>
    </DialogForm>
  )
}

/** Steward's key cannot remove its own files, and the page that does goes away with the cluster. */
function SshAccessLeft({ cluster }: { cluster: string }) {
  const { t, locale } = useLocale()
  const { data, error } = useQuery(apiQuery('readChannel', { params: { cluster } }))
  if (!data) return error ? <Notice tone="warn">{t('settings:disconnectSshUnknown')}</Notice> : <Loading rows={1} />
  const nodes = data.nodes.filter(({ state }) => state !== 'off').map(({ node }) => node)
  if (nodes.length === 0) return null
  return (
    <>
      <Notice tone="warn">
        {t('settings:disconnectSsh', { nodes: localizeListSeparators(nodes.join(', '), locale) })}{' '}
        <Link {...paths.nodeShell(cluster)} className="link">
          {t('guestUpdates:sshLink')}
        </Link>
      </Notice>
      <CodeBlock label={t('settings:disconnectSshCommands')} text={data.remove} />
    </>
  )
}
