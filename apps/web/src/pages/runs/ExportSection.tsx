import { uncheckedRequest, type ExportForm, type ExportReply } from '@steward/contracts'
import { useState } from 'react'
import { api, useSubmit } from '../../api/index.ts'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage, type RunRequest } from '../../runs/index.ts'
import { Button, CodeBlock } from '../../ui/index.ts'

const forms: readonly ExportForm[] = ['shell', 'curl', 'ansible', 'terraform', 'pulumi', 'python']

/** Exports the plan as a script or playbook, to read, keep or run elsewhere. */
export function ExportSection({ runRequest }: { runRequest: RunRequest }) {
  const t = useT()
  const cluster = useClusterId()
  const [requested, setRequested] = useState<ExportForm | null>(null)
  const [reply, setReply] = useState<ExportReply | null>(null)
  const submit = useSubmit(async (form: ExportForm) => {
    setReply(null)
    setReply(await api.exportRun({ params: { cluster }, body: { ...uncheckedRequest(runRequest), form } }))
  })
  return (
    <div className="grid content-start gap-4">
      <div className="flex flex-wrap items-center gap-2 max-sm:gap-4">
        {forms.map((form) => (
          <Button
            key={form}
            size="small"
            busy={submit.busy && requested === form}
            aria-pressed={reply?.form === form}
            onClick={() => {
              setRequested(form)
              submit.run(form)
            }}
          >
            {t(`run:form-${form}`)}
          </Button>
        ))}
      </div>
      <FormError error={submit.error} />
      {reply && <Exported reply={reply} />}
    </div>
  )
}

function Exported({ reply }: { reply: ExportReply }) {
  const t = useT()
  return (
    <div className="grid content-start gap-2">
      {reply.text === null ? (
        <p className="text-sm text-ink-2">{t('run:exportNone')}</p>
      ) : (
        <CodeBlock label={t(`run:form-${reply.form}`)} text={reply.text} />
      )}
      {reply.notes.map((note) => (
        <p key={JSON.stringify(note)} className="text-sm text-ink-2">
          {translateRunMessage(t, note)}
        </p>
      ))}
    </div>
  )
}
