import type { CallResult, CreateReadTokenReply, PermissionCheck } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, apiQuery, useSubmit } from '../../api/index.ts'
import { QueryBoundary, Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, Notice, TextField } from '../../ui/index.ts'
import { CredentialFields, type Credentials, proposeUser, useTypedUser } from '../sign-in/index.ts'
import { PlannedCalls } from './PlannedCalls.tsx'

export type ReadingProps = {
  cluster: string
  onDone: (check: PermissionCheck | null) => void
  /** If given, the administrator stays signed in, and this is called instead of `onDone`. */
  onSignedIn?: (() => Promise<void>) | undefined
}

/**
 * Creates the reading account with one administrator sign-in. Lists every call before it is sent, and then its result.
 */
export function CreateReadingAccount({ cluster, onDone, onSignedIn }: ReadingProps) {
  const t = useT()
  const plan = useQuery(apiQuery('planReader', { params: { cluster } }))
  const [results, setResults] = useState<readonly CallResult[]>([])
  const [made, setMade] = useState<{ check: PermissionCheck | null } | null>(null)
  if (plan.error || !plan.data) return <QueryBoundary query={plan} />
  return (
    <div className="grid content-start gap-4">
      {made ? (
        <div className="flex flex-wrap items-center gap-2">
          <Button variant="primary" onClick={() => onDone(made.check)}>
            {t('next')}
          </Button>
        </div>
      ) : (
        <AdminSignIn
          cluster={cluster}
          signIn={onSignedIn !== undefined}
          onReply={async (reply) => {
            setResults(reply.results)
            if (!reply.ok) return
            if (onSignedIn) await onSignedIn()
            else setMade({ check: reply.check })
          }}
        />
      )}
      <div>
        <h3 className="text-sm font-medium">{t('setup:planTitle')}</h3>
        <p className="text-sm text-ink-2">{t('setup:planLead')}</p>
      </div>
      <PlannedCalls calls={plan.data} results={results} />
    </div>
  )
}

type SignInProps = { cluster: string; signIn: boolean; onReply: (reply: CreateReadTokenReply) => Promise<void> }

function AdminSignIn({ cluster, signIn, onReply }: SignInProps) {
  const t = useT()
  const [typed, setTyped] = useState<Credentials>({ username: 'root', realm: 'pam', password: '' })
  const [otp, setOtp] = useState('')
  const [hasFailed, setFailed] = useState(false)
  const user = useTypedUser(cluster, typed)
  const submit = useSubmit(async () => {
    const body = { ...user, password: typed.password, ...(otp && { otp: otp.trim() }) }
    const reply = await api.makeReader({ params: { cluster }, body: { ...body, signIn } })
    proposeUser(cluster, body)
    setFailed(!reply.ok)
    await onReply(reply)
  })
  return (
    <Form submit={submit} action={t('setup:makeGo')} width="narrow">
      <p className="text-sm text-ink-2">{t('setup:adminLead')}</p>
      <CredentialFields cluster={cluster} value={typed} onChange={setTyped} />
      <TextField
        label={t('setup:otp')}
        hint={t('setup:otpHint')}
        mono
        autoComplete="one-time-code"
        value={otp}
        onChange={(event) => setOtp(event.target.value)}
      />
      {hasFailed && !submit.error && <Notice tone="critical">{t('setup:makeFailed')}</Notice>}
    </Form>
  )
}
