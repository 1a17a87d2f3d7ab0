import './no-eval.ts'
import { formatSizeInput, type ConfigValues } from '@steward/pve-format'
import { fieldsOf, formOf, type FormField, type RunForm } from './form/form.ts'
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

/** The form for a row of a page: only the named fields, if there are names, and memory in GiB. */
export function findRowForm(runbook: string, names?: readonly string[], config?: ConfigValues | null): RunForm | null {
  const form = findForm(runbook)
  if (!form) return null
  const all = fieldsOf(form)
  const fields = names ? ['vmid', ...names].flatMap((name) => all.filter((field) => field.name === name)) : all
  return { ...form, steps: [{ title: 'form.values', fields: fields.map((field) => inGib(field, config)) }] }
}

function inGib(field: FormField, now?: ConfigValues | null): FormField {
  if (field.kind !== 'number' || field.unit !== 'MiB' || field.max < 1024 || !field.current) return field
  const { current } = field
  // Who types 1024 over “512 MiB” does not mean GiB.
  if (now && formatSizeInput(Number(current(now))).endsWith('MiB')) return field
  return {
    ...field,
    typedIn: 'GiB',
    current: (config) => (current(config) === '' ? '' : formatSizeInput(Number(current(config)))),
  }
}

export { shellWord } from './shell-words.ts'
export { cloneName, nextCloneNumber } from './guest/clone/clone-name.ts'
export { splitNodeUrl } from './cluster/join-input.ts'
