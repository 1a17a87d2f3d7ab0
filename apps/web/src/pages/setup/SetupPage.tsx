import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { api, apiQuery, refreshSession, useSubmit } from '../../api/index.ts'
import { Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { PlainPage } from '../../shell/index.ts'
import { Button, SpiritLevel, PageHead, Section, TextField } from '../../ui/index.ts'
import { AddConnection } from './AddConnection.tsx'
import { RestoreBackup } from './RestoreBackup.tsx'

export function SetupPage() {
  const t = useT()
  const navigate = useNavigate()
  const session = useQuery(apiQuery('readSession'))
  // The last page of the setup stays when the session says that it is done.
  const [isOpen, setOpen] = useState(false)
  const [hasBackup, setHasBackup] = useState(false)
  if (!isOpen && session.data?.setup === 'open') setOpen(true)
  return (
    <PlainPage>
      <PageHead
        title={t('setup:title')}
        size="headline"
        lead={t(hasBackup ? 'reinstalled:restoreLead' : 'setup:lead')}
      />
      <SpiritLevel worst="fine" />
      {session.data?.setup === 'open' && !hasBackup && (
        <p className="flex flex-wrap items-center gap-x-3 gap-y-2 pt-3 pb-5 text-sm text-ink-2">
          {t('reinstalled:restoreOffer')}
          <Button size="small" onClick={() => setHasBackup(true)}>
            {t('reinstalled:restoreTitle')}
          </Button>
        </p>
      )}
      {hasBackup ? (
        <RestoreBackup onBack={() => setHasBackup(false)} />
      ) : isOpen ? (
        <AddConnection
          before={1}
          installed={session.data?.setupNode}
          onSignedIn={async ({ id }) => {
            await refreshSession()
            await navigate({ ...paths.welcome(id), replace: true })
          }}
          finish={(connection) => ({
            label: t('setup:doneGo'),
            lead: t('setup:doneLead', { name: connection.name }),
            go: async () => {
              await refreshSession()
              await navigate(paths.signIn({ cluster: connection.id, from: `/c/${connection.id}/welcome` }))
            },
          })}
        />
      ) : (
        <UnlockForm />
      )}
    </PlainPage>
  )
}

function UnlockForm() {
  const t = useT()
  const [code, setCode] = useState('')
  const submit = useSubmit(async () => {
    await api.unlockSetup({ body: { code: code.trim() } })
    await refreshSession()
  })
  const run = () => {
    if (code.trim() !== '') submit.run()
  }
  return (
    <Section label={t('setup:codeTitle')} small={t('setup:step', { at: 1, all: 4 })}>
      <Form submit={{ ...submit, run }} action={t('setup:codeGo')} width="narrow">
        <p className="text-ink-2">{t('setup:codeLead')}</p>
        <TextField
          ascii
          label={t('setup:code')}
          mono
          autoCapitalize="characters"
          spellCheck={false}
          value={code}
          onChange={(event) => setCode(event.target.value)}
        />
      </Form>
    </Section>
  )
}
