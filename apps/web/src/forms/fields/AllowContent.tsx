import type { UploadPlace } from '@steward/runbooks/forms'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { AskedPlan, RunResult, sayRun, useRunHere } from '../../runs/index.ts'
import { Button, inSentence, Notice } from '../../ui/index.ts'

/** Offers a separate run that enables the required content type on a storage. */
export function AllowContent({ place: { node, storage, content } }: { place: UploadPlace }) {
  const t = useT()
  const here = useRunHere()
  const [asked, setAsked] = useState(false)
  const title = sayRun(t, { key: `storage.allow-${content}`, params: { storage: inSentence(storage) } })
  return (
    <div className="grid content-start justify-items-start gap-3">
      <Notice>{t('run:uploadNotAllowed', { storage: inSentence(storage) })}</Notice>
      <Button wrap busy={here.run !== null && here.run.state === 'running'} onClick={() => setAsked(true)}>
        {title}
      </Button>
      {here.run && <RunResult run={here.run} />}
      {asked && (
        <AskedPlan
          runRequest={{ runbook: 'storage-content', input: { node, storage, content } }}
          title={title}
          onClose={() => setAsked(false)}
          onStarted={(id) => {
            setAsked(false)
            here.follow(id)
          }}
        />
      )}
    </div>
  )
}
