import { type RunForm, withoutSecrets } from '@steward/runbooks/forms'
import { useCallback, useEffect, useRef, useState } from 'react'
import { api, invalidate, toApiError } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { newIdempotencyKey } from '../runs/index.ts'
import type { FormValues } from './form-context.ts'
import { storeUnsavedInput } from './unsaved.ts'

/** A pause in typing after which the draft is saved. */
const quietMs = 700

export type DraftState = 'none' | 'saved' | 'changed-elsewhere' | 'not-saved'

type Options = {
  form: RunForm
  id: string | undefined
  version: number
  unsavedKey: string
  onMade: (id: string) => void
}

/** Saves a form on the server while it is filled in. Saves never overlap, and the newest input is saved last. */
export function useDraft({ form, id, version, unsavedKey, onMade }: Options) {
  const cluster = useClusterId()
  const [state, setState] = useState<DraftState>(id === undefined ? 'none' : 'saved')
  const kept = useRef({ id, version })
  const waiting = useRef<{ typed: FormValues; timer: ReturnType<typeof setTimeout> } | null>(null)
  const saving = useRef<Promise<void>>(Promise.resolve())
  const made = useRef(onMade)
  made.current = onMade

  const isUnloading = useRef(false)
  const newest = useRef<FormValues | null>(null)
  const noteUnsaved = useCallback(
    (typed: FormValues | null) => {
      newest.current = typed
      const draft = kept.current.version === 0 ? null : (kept.current.id ?? null)
      storeUnsavedInput(unsavedKey, typed && { draft, typed: withoutSecrets(form, typed) })
    },
    [unsavedKey, form],
  )

  const put = useCallback(
    async (typed: FormValues) => {
      const draft = (kept.current.id ??= newIdempotencyKey())
      const isNew = kept.current.version === 0
      const body = { runbook: form.runbook, version: kept.current.version, typed: plain(withoutSecrets(form, typed)) }
      try {
        kept.current.version = (await api.saveDraft({ params: { cluster, draft }, body })).version
        setState('saved')
        // A page that is being left may not get to put the new draft into its address.
        if (!isNew || (document.visibilityState === 'visible' && !isUnloading.current))
          noteUnsaved(newest.current === typed ? null : newest.current)
        if (isNew) made.current(draft)
      } catch (error) {
        const isOvertaken = toApiError(error).code === 'draft-changed'
        setState(isOvertaken ? 'changed-elsewhere' : 'not-saved')
        // The other version must be there when the draft is opened again.
        if (isOvertaken) noteUnsaved(null)
      }
    },
    [cluster, form, noteUnsaved],
  )

  /** Saves pending input at once. */
  const flush = useCallback(async () => {
    const next = waiting.current
    waiting.current = null
    if (next) {
      clearTimeout(next.timer)
      saving.current = saving.current.then(() => put(next.typed))
    }
    await saving.current
  }, [put])

  const keep = useCallback(
    (typed: FormValues) => {
      if (waiting.current) clearTimeout(waiting.current.timer)
      noteUnsaved(typed)
      waiting.current = { typed, timer: setTimeout(() => void flush(), quietMs) }
    },
    [flush, noteUnsaved],
  )

  useEffect(() => {
    // A phone may close a page in the background without further notice.
    const leave = () => document.visibilityState === 'hidden' && void flush()
    // A reload has already chosen its address, although the page stays visible until the new one arrives.
    const unload = () => void (isUnloading.current = true)
    window.addEventListener('beforeunload', unload)
    document.addEventListener('visibilitychange', leave)
    return () => {
      window.removeEventListener('beforeunload', unload)
      document.removeEventListener('visibilitychange', leave)
      void flush()
    }
  }, [flush])

  const drop = useCallback(async () => {
    if (waiting.current) clearTimeout(waiting.current.timer)
    waiting.current = null
    await saving.current
    noteUnsaved(null)
    const { id: draft } = kept.current
    kept.current = { id: undefined, version: 0 }
    if (draft !== undefined) await api.removeDraft({ params: { cluster, draft } }).catch(() => undefined)
    await invalidate('listDrafts')
  }, [cluster, noteUnsaved])

  return { state, keep, flush, drop }
}

const plain = (typed: FormValues) =>
  Object.fromEntries(
    Object.entries(typed).map(([name, value]) => [name, typeof value === 'object' ? [...value] : value]),
  )
