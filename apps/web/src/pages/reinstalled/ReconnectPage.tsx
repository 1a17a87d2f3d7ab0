import type { CallResult, Reinstallation } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams } from '@tanstack/react-router'
import { type FormEvent, useState } from 'react'
import { api, apiQuery, queryClient, refreshSession, toApiError, useSession, useSubmit } from '../../api/index.ts'
import { FormError, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { PlainPage } from '../../shell/index.ts'
import {
  Button,
  ButtonLink,
  CheckField,
  CodeLine,
  Disclosure,
  Fingerprint,
  KeyValues,
  Notice,
  PageHead,
  sanitizeInlineName,
  Section,
  TextField,
} from '../../ui/index.ts'
import { PlannedCalls } from '../setup/index.ts'
import { TerminalCode } from '../sign-in/index.ts'

type Found = Extract<Reinstallation, { state: 'reinstalled' }>

const needsCode = new Set(['signed-out', 'forbidden', 'proof-needed'])

/** Leads from a single node's new installation, where nobody can sign in yet, to its rebuild. */
export function ReconnectPage() {
  const { t, locale } = useLocale()
  const { cluster = '' } = useParams({ strict: false })
  const session = useSession()?.session
  // Once connected, the node no longer counts as reinstalled, while its rebuild is still loading.
  const [isConnected, setConnected] = useState(false)
  const query = useQuery({
    ...apiQuery('readReinstallation', { params: { cluster } }),
    enabled: Boolean(session) && !isConnected,
    refetchInterval: ({ state }) => (state.data?.state === 'unreachable' ? 5000 : false),
  })
  const { data, error } = query
  const found = data?.state === 'reinstalled' ? data : null
  return (
    <PlainPage>
      <PageHead
        size="headline"
        title={
          found ? t('overview:head-reinstalled', { endpoint: sanitizeInlineName(found.node) }) : t('reinstalled:title')
        }
        lead={
          found?.savedAt
            ? t('reinstalled:leadSaved', { time: formatDateTime(found.savedAt, locale) })
            : t('reinstalled:lead')
        }
      />
      <Section label={t('reinstalled:newInstallation')}>
        {session === null || (error && needsCode.has(toApiError(error).code)) ? (
          <TerminalCode lead={t('reinstalled:codeLead')} action={t('setup:codeGo')} onDone={refreshSession} />
        ) : error || !data ? (
          <QueryBoundary query={query} />
        ) : data.state === 'reinstalled' ? (
          <ConnectForm key={data.fingerprint} cluster={cluster} found={data} onConnected={() => setConnected(true)} />
        ) : data.state === 'unreachable' ? (
          <div className="grid justify-items-start gap-4">
            <Notice tone="warn">
              {t('reinstalled:unreachable', { node: sanitizeInlineName(data.node), address: data.address })}
            </Notice>
            <Link {...paths.overview(cluster)} className="link tap">
              {t('reinstalled:lastState')}
            </Link>
          </div>
        ) : (
          <div className="grid justify-items-start gap-4">
            <p>{t('reinstalled:unchanged')}</p>
            <ButtonLink {...paths.overview(cluster)}>{t('overview:title')}</ButtonLink>
          </div>
        )}
      </Section>
    </PlainPage>
  )
}

function ConnectForm({ cluster, found, onConnected }: { cluster: string; found: Found; onConnected: () => void }) {
  const t = useT()
  const navigate = useNavigate()
  const { node, address, fingerprint, isConfirmed } = found
  const [isSame, setSame] = useState(isConfirmed)
  const [password, setPassword] = useState('')
  const [failed, setFailed] = useState<readonly CallResult[] | null>(null)
  const connect = useSubmit(async () => {
    const { ok, results } = await api.reconnectNode({ params: { cluster }, body: { fingerprint, password } })
    if (!ok) return setFailed(results)
    onConnected()
    // All that was read describes the former installation.
    queryClient.removeQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'readSession' })
    await refreshSession()
    await navigate({ ...paths.nodeRebuild(cluster, node), replace: true })
  })
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (isSame && !connect.busy) connect.run()
  }
  return (
    <form className="grid max-w-160 grid-cols-1 gap-4" onSubmit={onSubmit}>
      <KeyValues
        rows={[
          { label: t('node:address'), value: address },
          { label: t('setup:certPrint'), value: <Fingerprint value={fingerprint} /> },
        ]}
      />
      {!isConfirmed && (
        <>
          <Notice tone="warn">{t('reinstalled:unknownHost', { node: sanitizeInlineName(node) })}</Notice>
          <div>
            <p className="text-sm text-ink-2">{t('setup:certCompare')}</p>
            <CodeLine command="openssl x509 -noout -fingerprint -sha256 -in /etc/pve/local/pve-ssl.pem" />
          </div>
          <CheckField label={t('setup:certSame')} checked={isSame} onChange={({ target }) => setSame(target.checked)} />
        </>
      )}
      <TextField
        label={t('reinstalled:rootPassword')}
        hint={t('reinstalled:rootPasswordHint')}
        type="password"
        required
        value={password}
        onChange={({ target }) => setPassword(target.value)}
      />
      <FormError error={connect.error} />
      {failed && <Notice tone="critical">{t('setup:makeFailed')}</Notice>}
      <div>
        <Button type="submit" variant="primary" busy={connect.busy} off={isSame ? null : t('setup:certFirst')}>
          {t('reinstalled:connect')}
        </Button>
      </div>
      {failed ? (
        <PlannedCalls calls={failed.map(({ call }) => call)} results={failed} />
      ) : (
        <Disclosure summary={t('setup:planTitle')}>
          <PlannedCalls calls={found.calls} results={[]} />
        </Disclosure>
      )}
    </form>
  )
}
