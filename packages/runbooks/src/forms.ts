import './no-eval.ts'
import { formOf, type RunForm } from './form.ts'
import { findRunbook } from './registry.ts'

/** The part of the package for browsers: forms, checked by the same schemas as on the server. */
export type { About, Choice, Inside, Typed, UploadPlace } from './fields.ts'
export { isPublicKey } from './fields.ts'
export { portTrouble } from './network/facts.ts'
export {
  fieldsOf,
  fillIn,
  firstTyped,
  isShown,
  needsConfig,
  suggestIn,
  withoutSecrets,
  type FormField,
  type RunForm,
  type Suggested,
} from './form.ts'

export { mostGuests, problemsOf, WantedGuests, type Wanted } from './wanted/schema.ts'
export { stateOf } from './wanted/state.ts'

export function findForm(runbook: string): RunForm | null {
  const book = findRunbook(runbook)
  return book && formOf(book)
}
export { shellWord } from './shell-words.ts'
export { cloneName } from './guest/clone-name.ts'
