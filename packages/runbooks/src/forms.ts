import './no-eval.ts'
import { fieldsOf, formOf, type RunForm } from './form/form.ts'
import { findRunbook } from './registry.ts'

/** The package's entry point for browsers: forms, validated by the same schemas as on the server. */
export type { FormContext, Choice, DiskImageDetails, FieldValue, UploadPlace } from './form/field-types.ts'
export { isPublicKey } from './form/fields.ts'
export { correctionsFor } from './form/normalize.ts'
export { whyNotAPort } from './shared/node/network.ts'
export {
  fieldsOf,
  parseForm,
  initialFieldValues,
  isShown,
  needsConfig,
  updateSuggestions,
  withoutSecrets,
  type FormField,
  type RunForm,
  type Suggestion,
} from './form/form.ts'

export { maxDocumentGuests } from './desired-state/schema.ts'
export { guestDocumentOf } from './desired-state/state.ts'

export function findForm(runbook: string): RunForm | null {
  const book = findRunbook(runbook)
  return book && formOf(book)
}

/** The form for a row of a page: only the named fields, if there are names. */
export function findRowForm(runbook: string, names?: readonly string[]): RunForm | null {
  const form = findForm(runbook)
  if (!form) return null
  const all = fieldsOf(form)
  const fields = names ? ['vmid', ...names].flatMap((name) => all.filter((field) => field.name === name)) : all
  return { ...form, steps: [{ title: 'form.values', fields: fields }] }
}

export { shellWord } from './shell-words.ts'
export { cloneName, nextCloneNumber } from './guest/clone/clone-name.ts'
export { splitNodeUrl } from './cluster/join-input.ts'
