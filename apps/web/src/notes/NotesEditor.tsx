import type { RunRequest } from '@steward/contracts'
import { useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { api, invalidate, useSubmit } from '../api/index.ts'
import { useClusterId, Form } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { isHarmless, isRunFinished, newIdempotencyKey, toPlanSearch } from '../runs/index.ts'
import { TextAreaField, Notice, UntrustedText } from '../ui/index.ts'
import type { NotesOwner } from './NotesSection.tsx'

type Props = { of: NotesOwner; notes: string; onClose: () => void; onChanged: () => void }

const askAgainMs = 400

/** Edits notes and saves them with one click. Another user's concurrent edit is shown before it is overwritten. */
export function NotesEditor({ of, notes, onClose, onChanged }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const [text, setText] = useState(notes)
  const [before, setBefore] = useState(notes)
  const [isOther, setOther] = useState(false)
  const submit = useSubmit(async () => {
    const edit = { notes: text, before }
    const runRequest: RunRequest =
      of.runbook === 'guest-notes'
        ? { runbook: of.runbook, input: { vmid: of.vmid, ...edit } }
        : { runbook: of.runbook, input: { node: of.node, ...edit } }
    const plan = await api.planRun({ params: { cluster }, body: runRequest })
    if (plan.checks.some(({ id, level }) => id === 'notes' && level === 'block')) {
      setOther(true)
      return onChanged()
    }
    if (!isHarmless(plan)) return router.navigate(paths.planRun(cluster, toPlanSearch(runRequest)))
    const { id } = await api.startRun({
      params: { cluster },
      body: { ...runRequest, hash: plan.hash, key: newIdempotencyKey() },
    })
    for (;;) {
      const run = await api.readRun({ params: { cluster, run: String(id) } })
      if (run.state === 'succeeded') break
      if (isRunFinished(run) || run.state !== 'running') return router.navigate(paths.run(cluster, id))
      await new Promise((done) => setTimeout(done, askAgainMs))
    }
    await invalidate('listRuns')
    onChanged()
    onClose()
  })
  // The section now shows the newest notes, so the user knows what saving overwrites.
  const seen = () => {
    setBefore(notes)
    setOther(false)
  }
  return (
    <Form submit={submit} action={t('save')} onCancel={onClose} width="prose">
      <TextAreaField
        label={t('guest:notes')}
        hint={t('guest:notesHint')}
        rows={10}
        value={text}
        maxLength={8192}
        autoFocus
        onChange={({ target }) => setText(target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Escape' && text === notes) onClose()
        }}
      />
      {isOther && (
        <Notice tone="warn">
          <p>{t('guest:notesChanged')}</p>
          <p className="max-h-40 overflow-y-auto whitespace-pre-wrap">
            <UntrustedText text={notes} max={2000} />
          </p>
          <button type="button" className="link" onClick={seen}>
            {t('guest:notesOver')}
          </button>
        </Notice>
      )}
    </Form>
  )
}
