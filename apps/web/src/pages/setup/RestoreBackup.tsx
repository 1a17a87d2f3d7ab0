import { backupPasswordHeader, routes } from '@steward/contracts'
import type { Reply } from '@steward/contracts/schemas'
import { useNavigate } from '@tanstack/react-router'
import { type FormEvent, useRef, useState } from 'react'
import { api, refreshSession, sendApiRequest, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Notice, Section, TextField, UntrustedText } from '../../ui/index.ts'

/** An old backup may need long migrations. */
const restartSec = 300

/** Whether Steward is set up after its restart. */
async function waitForRestart(): Promise<boolean> {
  for (let second = 0; second < restartSec; second += 1) {
    await new Promise((resolve) => setTimeout(resolve, 1000))
    const state = await api.readSession().catch(() => null)
    if (state && state.setup !== 'open') return state.setup === 'done'
  }
  return false
}

/** The single node on which nobody can sign in, if there is one. */
async function findLostNode(): Promise<string | undefined> {
  const { clusters } = await refreshSession()
  const found = await Promise.all(
    clusters.map(async ({ id }) => ({ id, ...(await api.readReinstallation({ params: { cluster: id } })) })),
  )
  const [first] = found
  return (
    found.find(({ state }) => state === 'reinstalled')?.id ?? (first?.state === 'unreachable' ? first.id : undefined)
  )
}

export function RestoreBackup({ onBack }: { onBack: () => void }) {
  const t = useT()
  const navigate = useNavigate()
  const input = useRef<HTMLInputElement>(null)
  const [file, setFile] = useState<File | null>(null)
  const [password, setPassword] = useState('')
  const [hasFailed, setFailed] = useState(false)
  const restore = useSubmit(async (chosen: File) => {
    const headers = { [backupPasswordHeader]: encodeURIComponent(password) }
    const body = await sendApiRequest<Reply<'setUpFromBackup'>>({ ...routes.setUpFromBackup, file: chosen, headers })
    if (!(await waitForRestart())) return setFailed(true)
    await api.useTerminalCode({ body })
    const lost = await findLostNode()
    await navigate({ ...(lost === undefined ? paths.signIn() : paths.reconnect(lost)), replace: true })
  })
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (file && !restore.busy) restore.run(file)
  }
  return (
    <Section label={t('reinstalled:restoreTitle')}>
      <form className="grid max-w-120 content-start gap-4" onSubmit={onSubmit}>
        <div className="flex flex-wrap items-center gap-3">
          <input
            ref={input}
            type="file"
            className="sr-only"
            tabIndex={-1}
            aria-label={t('reinstalled:file')}
            onChange={({ target }) => setFile(target.files?.[0] ?? null)}
          />
          <Button onClick={() => input.current?.click()}>{t('reinstalled:chooseFile')}</Button>
          {file && <UntrustedText text={file.name} max={60} mono />}
        </div>
        <TextField
          label={t('reinstalled:filePassword')}
          type="password"
          required
          value={password}
          onChange={({ target }) => setPassword(target.value)}
        />
        <FormError error={restore.error} />
        {hasFailed && <Notice tone="critical">{t('reinstalled:restoreFailed')}</Notice>}
        <div className="flex flex-wrap items-center gap-2">
          <Button type="submit" variant="primary" busy={restore.busy} off={file ? null : t('reinstalled:fileFirst')}>
            {t('reinstalled:restore')}
          </Button>
          {!restore.busy && (
            <Button variant="quiet" onClick={onBack}>
              {t('reinstalled:withoutBackup')}
            </Button>
          )}
        </div>
        <p className="text-sm text-ink-2" role="status">
          {restore.busy && t('reinstalled:restoring')}
        </p>
      </form>
    </Section>
  )
}
