import type { Session } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { Form } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { TextField } from '../../ui/index.ts'

type Props = { lead: string; action: string; onDone: (session: Session) => Promise<unknown> }

/** The alternative when PVE cannot authenticate anyone. */
export function TerminalCode({ lead, action, onDone }: Props) {
  const t = useT()
  const [code, setCode] = useState('')
  const submit = useSubmit(async () => {
    const reply = await api.useTerminalCode({ body: { code: code.trim() } })
    if (reply.kind === 'signed-in') await onDone(reply.session)
  })
  const run = () => {
    if (code.trim() !== '') submit.run()
  }
  return (
    <Form submit={{ ...submit, run }} action={action} variant="plain" width="narrow">
      <p className="text-sm text-ink-2">{lead}</p>
      <TextField
        label={t('session:terminalCode')}
        mono
        autoCapitalize="none"
        spellCheck={false}
        value={code}
        onChange={(event) => setCode(event.target.value)}
      />
    </Form>
  )
}
