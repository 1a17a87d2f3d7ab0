import type { Draft } from '@steward/contracts'
import {
  type About,
  fieldsOf,
  firstTyped,
  type RunForm,
  suggestIn,
  type Suggested,
  type Typed,
} from '@steward/runbooks/forms'
import { useCallback, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { useForm } from 'react-hook-form'
import { useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { aboutOf, guestField, guestsField, judge, type Known, useKnown, type Values } from './known.ts'
import { readUnsaved } from './unsaved.ts'
import { imageIn, type NamedImage, useInside } from './upload/image-contents.ts'
import { useDraft } from './use-draft.ts'
import { useGiven } from './use-way.ts'

export type FormStart = {
  form: RunForm
  /** The guest that the form is about, where that was chosen before; several are separated by commas. */
  vmid: string | undefined
  draft: Draft | null
  config: About['config']
  /** Settings copied from another guest. They count as user input, so no suggestion replaces them. */
  like?: Readonly<Record<string, Typed>>
}

/** Manages a form's values: the initial ones, the suggestions that follow from other fields, and the saved draft. */
export function useRunForm({ form, vmid, draft, config, like = {} }: FormStart, onDraftMade: (id: string) => void) {
  const t = useT()
  const [image, setImage] = useState<NamedImage | null>(null)
  const known = useKnown(t, { config, inside: useInside(image) })
  const [fromAddress] = useState(useGiven())
  const guestName = guestField(form)
  const guestsName = guestsField(form)
  const owner = [useSession()?.session?.user, useClusterId()]
  const [unsavedKey] = useState(JSON.stringify(['unsaved', ...owner, form.runbook, vmid]))
  const [unsaved] = useState(() => readUnsaved(unsavedKey, draft?.id ?? null))
  const [first] = useState<Values>(() => ({
    ...firstTyped(form, { config }, Date.now()),
    ...like,
    ...(guestsName !== null && vmid !== undefined && { [guestsName]: vmid.split(',') }),
    ...fromAddress,
    ...draft?.typed,
    ...unsaved,
    ...(guestName !== null && vmid !== undefined && { [guestName]: vmid }),
  }))
  const resolver = useMemo(() => judge(form), [form])
  const methods = useForm<Values, Known>({
    defaultValues: first,
    context: known,
    resolver,
    mode: 'onChange',
    delayError: 300,
  })
  const { getFieldState, getValues, setValue, setValues, trigger, watch } = methods
  const about = aboutOf(form, watch(), known)
  const named = imageIn(form, about)
  if (named?.volid !== image?.volid || named?.node !== image?.node) setImage(named)

  /** Fields that the user has filled in; the others follow what is chosen before them. */
  const written = useRef(new Set(Object.keys({ ...like, ...fromAddress, ...draft?.typed, ...unsaved })))
  const suggested = useRef<ReadonlyMap<string, Suggested>>(new Map())
  const suggest = useEffectEvent(() => {
    const typed = getValues()
    suggested.current = suggestAll({ form, typed, known, written: written.current, before: suggested.current })
    const changed = [...suggested.current].filter(([name, { value }]) => value !== typed[name])
    if (changed.length > 0) setValues(toValues(changed))
  })
  useEffect(() => suggest(), [known])

  const keeper = useDraft({ form, id: draft?.id, version: draft?.version ?? 0, unsavedKey, onMade: onDraftMade })
  const { keep } = keeper
  useEffect(() => {
    if (unsaved) keep(unsaved)
  }, [unsaved, keep])
  useEffect(() => {
    const follows = fieldsOf(form).filter(({ suggest }) => suggest !== undefined)
    const subscription = watch((values, { type, name }) => {
      // A draft keeps only what the user has changed, not what the form fills in by itself.
      if (type === 'change') {
        if (name !== undefined) written.current.add(name)
        const own = { ...first, ...defined(values) }
        for (const field of follows) if (!written.current.has(field.name)) delete own[field.name]
        keep(own)
      }
      // Changing one field may resolve another's error, as a password does for a missing key.
      const wrong = fieldsOf(form).flatMap((field) =>
        field.name !== name && getFieldState(field.name).invalid ? [field.name] : [],
      )
      if (type === 'change' && wrong.length > 0) void trigger(wrong)
      suggest()
    })
    return () => subscription.unsubscribe()
  }, [watch, keep, first, form, getFieldState, trigger])

  /** Sets a value that the form suggests. A field that shows an error is checked again. */
  const fill = useCallback(
    (name: string, value: string) => setValue(name, value, { shouldValidate: getFieldState(name).invalid }),
    [setValue, getFieldState],
  )
  return { ...methods, known, about, fromAddress, keeper, fill }
}
export type RunFormState = ReturnType<typeof useRunForm>

type Suggesting = {
  form: RunForm
  typed: Values
  known: Known
  written: ReadonlySet<string>
  before: ReadonlyMap<string, Suggested>
}

/** One suggestion may lead to the next: the node that is suggested decides on the storage. */
export function suggestAll({ form, typed, known, written, before }: Suggesting): ReadonlyMap<string, Suggested> {
  let suggested = before
  let now = typed
  for (const _ of fieldsOf(form)) {
    suggested = suggestIn(form, aboutOf(form, now, known), { written, before: suggested })
    const next = { ...now, ...toValues([...suggested]) }
    if (Object.keys(next).every((name) => next[name] === now[name])) break
    now = next
  }
  return suggested
}

const toValues = (suggested: readonly (readonly [string, Suggested])[]): Values =>
  Object.fromEntries(suggested.map(([name, { value }]) => [name, value]))

const defined = (values: object): Values =>
  Object.fromEntries(
    Object.entries(values).filter((entry): entry is [string, Values[string]] => entry[1] !== undefined),
  )
