import type { Draft } from '@steward/contracts'
import {
  type FormContext,
  fieldsOf,
  initialFieldValues,
  type RunForm,
  updateSuggestions,
  type Suggestion,
  type FieldValue,
} from '@steward/runbooks/forms'
import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { useForm } from 'react-hook-form'
import { useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import {
  buildFormContext,
  guestFieldName,
  guestsFieldName,
  createFormResolver,
  type FormClusterData,
  useFormClusterData,
  type FormValues,
} from './form-context.ts'
import { readUnsavedInput } from './unsaved.ts'
import { imageNamedByForm, type NamedImage, useImageContents } from './upload/image-contents.ts'
import { useDraft } from './use-draft.ts'
import { useUrlFieldValues } from './use-step-navigation.ts'

export type FormStart = {
  form: RunForm
  /** The guest that the form is about, where that was chosen before; several are separated by commas. */
  vmid: string | undefined
  draft: Draft | null
  config: FormContext['config']
  /** Settings copied from another guest. They count as user input, so no suggestion replaces them. */
  like?: Readonly<Record<string, FieldValue>>
}

/** Manages a form's values: the initial ones, the suggestions that follow from other fields, and the saved draft. */
export function useRunForm({ form, vmid, draft, config, like = {} }: FormStart, onDraftMade: (id: string) => void) {
  const t = useT()
  const [image, setImage] = useState<NamedImage | null>(null)
  const known = useFormClusterData(t, { config, inside: useImageContents(image) }, form)
  // A link must not choose a password.
  const linked = Object.entries(useUrlFieldValues()).filter(
    ([key]) => !fieldsOf(form).some(({ name, kind }) => name === key && kind === 'secret'),
  )
  const [fromAddress] = useState(Object.fromEntries(linked))
  const guestName = guestFieldName(form)
  const guestsName = guestsFieldName(form)
  const owner = [useSession()?.session?.user, useClusterId()]
  const [unsavedKey] = useState(JSON.stringify(['unsaved', ...owner, form.runbook, vmid]))
  const [unsaved] = useState(() => readUnsavedInput(unsavedKey, draft?.id ?? null))
  const [first] = useState<FormValues>(() => ({
    ...initialFieldValues(form, { config }, Date.now()),
    ...like,
    ...(guestsName !== null && vmid !== undefined && { [guestsName]: vmid.split(',') }),
    ...fromAddress,
    ...draft?.typed,
    ...unsaved,
    ...(guestName !== null && vmid !== undefined && { [guestName]: vmid }),
  }))
  const resolver = useMemo(() => createFormResolver(form), [form])
  const methods = useForm<FormValues, FormClusterData>({
    defaultValues: first,
    context: known,
    resolver,
    mode: 'onChange',
    delayError: 300,
  })
  const { getFieldState, getValues, setValue, setValues, trigger, watch } = methods
  const about = buildFormContext(form, watch(), known)
  const named = imageNamedByForm(form, about)
  if (named?.volid !== image?.volid || named?.node !== image?.node) setImage(named)

  /** Fields that the user has filled in; the others follow what is chosen before them. */
  const written = useRef(new Set(Object.keys({ ...like, ...fromAddress, ...draft?.typed, ...unsaved })))
  const suggested = useRef<ReadonlyMap<string, Suggestion>>(new Map())
  const suggest = useEffectEvent(() => {
    const typed = getValues()
    suggested.current = computeFieldSuggestions({
      form,
      typed,
      known,
      written: written.current,
      before: suggested.current,
    })
    const changed = [...suggested.current].filter(([name, { value }]) => value !== typed[name])
    if (changed.length > 0) setValues(toValues(changed))
  })
  useEffect(() => suggest(), [known])

  const keeper = useDraft({ form, id: draft?.id, version: draft?.version ?? 0, unsavedKey, onMade: onDraftMade })
  const { keep } = keeper
  useEffect(() => {
    if (unsaved) keep(unsaved)
  }, [unsaved, keep])
  const withoutSuggestions = useCallback(
    (values: object) => {
      const own = { ...first, ...defined(values) }
      for (const field of fieldsOf(form)) if (field.suggest && !written.current.has(field.name)) delete own[field.name]
      return own
    },
    [first, form],
  )
  useEffect(() => {
    const subscription = watch((values, { type, name }) => {
      // A draft keeps only what the user has changed, not what the form fills in by itself.
      if (type === 'change') {
        if (name !== undefined) written.current.add(name)
        keep(withoutSuggestions(values))
      }
      // Changing one field may resolve another's error, as a password does for a missing key.
      const wrong = fieldsOf(form).flatMap((field) =>
        field.name !== name && getFieldState(field.name).invalid ? [field.name] : [],
      )
      if (type === 'change' && wrong.length > 0) void trigger(wrong)
      suggest()
    })
    return () => subscription.unsubscribe()
  }, [watch, keep, withoutSuggestions, form, getFieldState, trigger])

  const filled = useRef(new Set<string>())
  /** Sets a value that the form suggests. A field that shows an error is checked again. */
  const fill = useCallback(
    (name: string, value: string) => {
      filled.current.add(name)
      setValue(name, value, { shouldValidate: getFieldState(name).invalid })
    },
    [setValue, getFieldState],
  )
  /** Saves what fields have filled in themselves, such as the only bridge: a reloaded plan has no fields to do it again. */
  const keepFilled = () => {
    const values = Object.entries(getValues()).filter(([name]) => filled.current.has(name))
    if (values.length > 0) keep({ ...withoutSuggestions(getValues()), ...Object.fromEntries(values) })
  }
  return { ...methods, keepFilled, known, about, fromAddress, keeper, fill, unsavedKey }
}
export type RunFormState = ReturnType<typeof useRunForm>

type Suggesting = {
  form: RunForm
  typed: FormValues
  known: FormClusterData
  written: ReadonlySet<string>
  before: ReadonlyMap<string, Suggestion>
}

/** One suggestion may lead to the next: the node that is suggested decides on the storage. */
export function computeFieldSuggestions({
  form,
  typed,
  known,
  written,
  before,
}: Suggesting): ReadonlyMap<string, Suggestion> {
  let suggested = before
  let now = typed
  for (const _ of fieldsOf(form)) {
    suggested = updateSuggestions(form, buildFormContext(form, now, known), { written, before: suggested })
    const next = { ...now, ...toValues([...suggested]) }
    if (Object.keys(next).every((name) => next[name] === now[name])) break
    now = next
  }
  return suggested
}

const toValues = (suggested: readonly (readonly [string, Suggestion])[]): FormValues =>
  Object.fromEntries(suggested.map(([name, { value }]) => [name, value]))

const defined = (values: object): FormValues =>
  Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, FormValues[string]] => entry[1] !== undefined),
  )
