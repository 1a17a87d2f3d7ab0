import type { UploadPlace } from '@steward/runbooks/forms'
import { useEffect, useEffectEvent, useState } from 'react'
import { useT } from '../../messages/index.ts'
import { LazyPlanDialog, RunResult, useInlineRun, useOfferedRunbooks } from '../../runs/index.ts'
import { Button } from '../../ui/index.ts'
import { volumeFileName } from './FileUploader.tsx'

type Props = { url: string; place: UploadPlace; known: readonly string[]; onDone: (volid: string) => void }

/** Offers a published file: the storage's newest version of it, or else a separate run that downloads it. */
export function DownloadOffer({ url, place: { node, storage, content }, known, onDone }: Props) {
  const t = useT()
  const { run, follow } = useInlineRun()
  const mayDownload = useOfferedRunbooks().has('storage-download')
  const [isRequested, setIsRequested] = useState(false)
  const file = url.slice(url.lastIndexOf('/') + 1)
  const volid = `${storage}:${content}/${file}`
  const isDone = run?.state === 'succeeded'
  const choose = useEffectEvent(() => onDone(volid))
  useEffect(() => {
    if (isDone) choose()
  }, [isDone])
  const stored = known
    .filter((other) => other.startsWith(volid.replace(/\.\w+$/, '')))
    .toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .at(-1)
  if (stored === undefined && !mayDownload) return null
  const title = t('run:downloadFile', { file })
  return (
    <div className="flex flex-wrap items-center gap-3">
      {stored === undefined ? (
        <Button wrap icon="download" busy={run?.state === 'running'} onClick={() => setIsRequested(true)}>
          {title}
        </Button>
      ) : (
        <Button wrap onClick={() => onDone(stored)}>
          {t('run:useFile', { file: volumeFileName(stored) })}
        </Button>
      )}
      {run && <RunResult run={run} />}
      {isRequested && (
        <LazyPlanDialog
          runRequest={{ runbook: 'storage-download', input: { url, node, storage, content } }}
          title={title}
          onClose={() => setIsRequested(false)}
          onStarted={(id) => {
            setIsRequested(false)
            follow(id)
          }}
        />
      )}
    </div>
  )
}
