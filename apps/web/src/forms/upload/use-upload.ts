import type { Upload } from '@steward/contracts'
import type { UploadPlace } from '@steward/runbooks/forms'
import { useCallback, useEffect, useRef, useState } from 'react'
import { api, type ApiError, sendFile, toApiError } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import type { ChosenFile } from './ChooseFile.tsx'
import { rememberImageContents } from './seen-images.ts'

const pollEveryMs = 1000
const isOver = ({ state }: Upload) => state === 'done' || state === 'failed' || state === 'cancelled'

type Progress = {
  upload: Upload | null
  /** The upload speed in bytes per second, over the last few seconds; null at the start. */
  perSecond: number | null
  error: ApiError | null
  busy: boolean
}
const nothing: Progress = { upload: null, perSecond: null, error: null, busy: false }

/** Uploads a file until PVE has stored it. Progress is what PVE has received, not what the browser has sent. */
export function useUpload(onDone: (upload: Upload) => void) {
  const cluster = useClusterId()
  const [progress, setProgress] = useState(nothing)
  const under = useRef<{ id: string; ending: AbortController } | null>(null)

  const cancel = useCallback(() => {
    const way = under.current
    under.current = null
    if (!way) return
    way.ending.abort()
    void api.cancelUpload({ params: { cluster, upload: way.id } }).catch(() => undefined)
    setProgress(nothing)
  }, [cluster])

  // An upload ends with its form. The browser asks for confirmation before the page is closed.
  useEffect(() => cancel, [cancel])
  useEffect(() => {
    if (!progress.busy) return
    const ask = (event: BeforeUnloadEvent) => event.preventDefault()
    addEventListener('beforeunload', ask)
    return () => removeEventListener('beforeunload', ask)
  }, [progress.busy])

  const start = async ({ node, storage, content }: UploadPlace, { file, name, inside, sha256 }: ChosenFile) => {
    cancel()
    setProgress({ ...nothing, busy: true })
    try {
      const body = { node, storage, content, name, bytes: file.size, ...(sha256 !== '' && { sha256 }) }
      const announced = await api.announceUpload({ params: { cluster }, body })
      const { id } = announced
      // The upload fills the connection, so the first status may take long to arrive.
      setProgress((now) => ({ ...now, upload: announced }))
      const way = { id, ending: new AbortController() }
      under.current = way
      const sent = sendFile(cluster, id, file, way.ending.signal)
      const upload = await follow(id, () => under.current === way, sent)
      if (!upload) return
      under.current = null
      setProgress((now) => ({ ...now, upload, busy: false }))
      if (upload.state !== 'done') return
      if (inside) rememberImageContents(cluster, upload.volid, inside)
      onDone(upload)
    } catch (error) {
      under.current = null
      setProgress({ ...nothing, error: toApiError(error) })
    }
  }

  /** Resolves to the end of the upload, or to null when the form no longer needs it. */
  async function follow(id: string, isNeeded: () => boolean, sent: Promise<void>): Promise<Upload | null> {
    let before: { at: number; sent: number } | null = null
    let over = false
    // The server reports why a connection was lost.
    void sent.catch(() => undefined).finally(() => (over = true))
    for (;;) {
      await new Promise((done) => setTimeout(done, over ? pollEveryMs / 4 : pollEveryMs))
      if (!isNeeded()) return null
      const upload = await api.readUpload({ params: { cluster, upload: id } })
      if (!isNeeded()) return null
      if (isOver(upload)) return upload
      const now = { at: performance.now(), sent: upload.sent }
      const speed = before && now.sent > before.sent ? ((now.sent - before.sent) / (now.at - before.at)) * 1000 : null
      before = now
      setProgress((last) => ({
        ...last,
        upload,
        perSecond:
          speed === null ? last.perSecond : last.perSecond === null ? speed : last.perSecond * 0.7 + speed * 0.3,
      }))
    }
  }

  return {
    ...progress,
    start: (...args: Parameters<typeof start>) => void start(...args),
    cancel,
    /** Clears the result of the last upload. */
    forget: () => setProgress(nothing),
  }
}
