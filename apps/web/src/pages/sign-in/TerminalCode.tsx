import type { Session } from '@steward/contracts'
import { type FormEvent, useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Button, TextField } from '../../ui/index.ts'

type Props = { lead: string; action: string; onDone: (session: Session) => Promise<unknown> }

/** The alternative when PVE cannot authenticate anyone. */
export function TerminalCode({ lead, action, onDone }: Props) {
  const t = useT()
  const [code, setCode] = useState('')
  const submit = useSubmit(async () => {
    const reply = await api.useTerminalCode({ body: { code: code.trim() } })
    if (reply.kind === 'signed-in') await onDone(reply.session)
  })
  const onSubmit = (event: FormEvent) => {
    event.preventDefault()
    if (!submit.busy && code.trim() !== '') submit.run()
  }
  return (
    <form className="grid content-start gap-4 max-w-120" onSubmit={onSubmit}>
      <p className="text-sm text-ink-2">{lead}</p>
      <TextField
        label={t('session:terminalCode')}
        mono
        autoCapitalize="none"
        spellCheck={false}
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
      <FormError error={submit.error} />
      <div className="flex flex-wrap items-center gap-2">
        <Button type="submit" busy={submit.busy}>
          {action}
        </Button>
      </div>
    </form>
  )
}
