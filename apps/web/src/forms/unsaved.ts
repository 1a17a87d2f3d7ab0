import type { FormValues } from './form-context.ts'

/** Input that is not in the draft yet. The tab keeps it, so that a reload right after typing loses nothing. */
type Unsaved = { draft: string | null; typed: FormValues }

export function storeUnsavedInput(key: string, unsaved: Unsaved | null): void {
  try {
    if (unsaved) sessionStorage.setItem(key, JSON.stringify(unsaved))
    else sessionStorage.removeItem(key)
  } catch {
    // The browser may refuse storage. The draft on the server still has the input a moment later.
  }
}

/** Input that was typed into another draft of the same form is ignored. */
export function readUnsavedInput(key: string, draft: string | null): FormValues | null {
  try {
    const unsaved: Unsaved | null = JSON.parse(sessionStorage.getItem(key) ?? 'null')
    return unsaved?.draft === draft ? unsaved.typed : null
  } catch {
    return null
  }
}

/** The form that has started a run, without its secrets. `key` is that of its unsaved input. */
type Submitted = { key: string; typed: FormValues; search: { vmid?: string; given?: Record<string, string> } }

/** The draft is deleted at the start, but a run that PVE refuses should not have to be typed again. */
export function storeSubmittedForm(cluster: string, run: number, form: Submitted): void {
  try {
    sessionStorage.setItem(`submitted ${cluster} ${run}`, JSON.stringify(form))
  } catch {
    // Without storage, the run's page does not offer to edit the values.
  }
}

export function readSubmittedForm(cluster: string, run: number): Submitted | null {
  try {
    return JSON.parse(sessionStorage.getItem(`submitted ${cluster} ${run}`) ?? 'null')
  } catch {
    return null
  }
}
