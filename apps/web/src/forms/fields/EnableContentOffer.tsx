import type { UploadPlace } from '@steward/runbooks/forms'
import { useState } from 'react'
import { useT } from '../../messages/index.ts'
import { LazyPlanDialog, RunResult, translateRunMessage, useInlineRun } from '../../runs/index.ts'
import { Button, sanitizeInlineName, Notice } from '../../ui/index.ts'

/** Offers a separate run that enables the required content type on a storage. */
export function EnableContentOffer({ place: { node, storage, content } }: { place: UploadPlace }) {
  const t = useT()
  const here = useInlineRun()
  const [isRequested, setIsRequested] = useState(false)
  const title = translateRunMessage(t, {
    key: `storage.allow-${content}`,
    params: { storage: sanitizeInlineName(storage) },
  })
  return (
    <div className="grid content-start justify-items-start gap-3">
      <Notice>{t('run:uploadNotAllowed', { storage: sanitizeInlineName(storage) })}</Notice>
      <Button wrap busy={here.run !== null && here.run.state === 'running'} onClick={() => setIsRequested(true)}>
        {title}
      </Button>
      {here.run && <RunResult run={here.run} />}
      {isRequested && (
        <LazyPlanDialog
          runRequest={{ runbook: 'storage-content', input: { node, storage, content } }}
          title={title}
          onClose={() => setIsRequested(false)}
          onStarted={(id) => {
            setIsRequested(false)
            here.follow(id)
          }}
        />
      )}
    </div>
  )
}
