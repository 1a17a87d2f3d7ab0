import type { RunbookId } from '@steward/contracts'
import {
  type FormContext,
  fieldsOf,
  parseForm,
  findRowForm,
  initialFieldValues,
  isShown,
  type RunForm,
  type Suggestion,
} from '@steward/runbooks/forms'
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { useForm } from 'react-hook-form'
import { useT, type T } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { Disclosure, sanitizeInlineName } from '../ui/index.ts'
import { FormField } from './fields/FormField.tsx'
import {
  buildFormContext,
  createFormResolver,
  type FormClusterData,
  useFormClusterData,
  type FormValues,
} from './form-context.ts'
import { mergeLists } from './merge-lists.ts'
import { computeFieldSuggestions } from './use-run-form.ts'

export type RowFormState = {
  fields: ReactNode
  /** With `main`: all other fields. */
  rareFields?: ReactNode
  /** The validated input; null while a field is invalid. */
  input: Readonly<Record<string, unknown>> | null
  /** The names and numbers that the user has entered, valid or not. They may go into an address. */
  entered?: Readonly<Record<string, string>>
  /** The user has changed a field. */
  isTouched: boolean
  /** The fields that have a current value, in words. */
  changes: readonly { label: string; before: string; after: string }[]
}

type Props = {
  runbook: RunbookId
  /** The fields to show; by default all, with the advanced ones collapsed. */
  names: readonly string[] | undefined
  /** The fields to show at first. One that needs a value joins them, and stays. */
  main?: readonly string[]
  config: FormContext['config']
  /** Fixed values that have no field. */
  given: FormValues
  first: FormValues
  children: (state: RowFormState) => ReactNode
}

/** A runbook's fields inline in a row: without steps or drafts, and reporting the input on every keystroke. */
export function RowForm(props: Props) {
  const [form] = useState(() =>
    findRowForm(props.runbook, props.names && [...Object.keys(props.given), ...props.names]),
  )
  if (!form) throw new Error(`the runbook ${props.runbook} has no form`)
  return <Filled {...props} form={form} />
}

function Filled({ form, names, main, given, children, ...start }: Props & { form: RunForm }) {
  const t = useT()
  // Freeze the initial configuration. Only fields that differ from it are sent, and comparing with a newer one would
  // revert other users' changes.
  const [config] = useState(start.config)
  const known = useFormClusterData(t, { config, inside: null }, form)
  const [written] = useState(() => new Set(Object.keys({ ...given, ...start.first })))
  const suggested = useRef<ReadonlyMap<string, Suggestion>>(new Map())
  const suggest = useCallback(
    (typed: FormValues): FormValues => {
      suggested.current = computeFieldSuggestions({ form, typed, known, written, before: suggested.current })
      const changed = [...suggested.current].filter(([name, { value }]) => value !== typed[name])
      return Object.fromEntries(changed.map(([name, { value }]) => [name, value]))
    },
    [form, known, written],
  )
  const [defaultValues] = useState(() => {
    const typed = { ...initialFieldValues(form, { config }, Date.now()), ...start.first, ...given }
    return { ...typed, ...suggest(typed) }
  })
  const resolver = useMemo(() => createFormResolver(form), [form])
  const { control, getValues, setValue, setValues, watch } = useForm<FormValues, FormClusterData>({
    defaultValues,
    context: known,
    resolver,
    mode: 'onChange',
    delayError: 300,
  })
  const [isTouched, setTouched] = useState(false)
  useEffect(() => {
    const subscription = watch((_, { type, name }) => {
      if (type !== 'change' || name === undefined) return
      written.add(name)
      setTouched(true)
      const next = suggest(getValues())
      if (Object.keys(next).length > 0) setValues(next)
    })
    return () => subscription.unsubscribe()
  }, [watch, written, suggest, getValues, setValues])
  // Choices from earlier runs arrive later than the form.
  useEffect(() => {
    const next = suggest(getValues())
    if (Object.keys(next).length > 0) setValues(next)
  }, [suggest, getValues, setValues])
  const fill = useCallback((name: string, value: string) => setValue(name, value), [setValue])

  const about = buildFormContext(form, watch(), known)
  const merged = fieldsOf(form).flatMap(({ name, current }) => {
    const [first, chosen, latest] = [
      config && current?.(config),
      about.typed[name],
      start.config && current?.(start.config),
    ]
    const isEditedList =
      Array.isArray(first) && Array.isArray(chosen) && Array.isArray(latest) && first.join() !== chosen.join()
    return isEditedList ? [[name, mergeLists(first, chosen, latest)] as const] : []
  })
  const { input, problems } = parseForm(form, { ...about, typed: { ...about.typed, ...Object.fromEntries(merged) } })
  const shown = fieldsOf(form).filter((field) => isShown(field, about) && !field.given && !(field.name in given))
  // A field that is being typed in would lose the focus if it moved.
  const needed = [...(main ?? []), ...Object.keys(problems)].filter((name) => !written.has(name))
  const [unfolded, setUnfolded] = useState(needed)
  if (main && needed.some((name) => !unfolded.includes(name))) setUnfolded([...unfolded, ...needed])
  const advanced = shown.filter((field) => (main ? !unfolded.includes(field.name) : !names && field.advanced === true))
  const toField = (field: (typeof shown)[number]) => (
    <FormField key={field.name} field={field} control={control} about={about} onFill={fill} />
  )
  const fields = (
    <>
      {shown.filter((field) => !advanced.includes(field)).map(toField)}
      {!main && advanced.length > 0 && <Disclosure summary={t('run:askAll')}>{advanced.map(toField)}</Disclosure>}
    </>
  )
  const changes = shown.flatMap((field) => {
    if (!field.current) return []
    const inWords = (value: FormValues[string] | undefined) => valueInWords(t, field, value, about)
    const before = inWords(start.config ? field.current(start.config) : defaultValues[field.name])
    const typed = inWords(about.typed[field.name])
    const isEdited = typed !== inWords(defaultValues[field.name])
    return { label: translateRunMessage(t, { key: field.label }), before, after: isEdited ? typed : before }
  })
  const entered = shown.flatMap(({ name, kind }) => {
    const value = about.typed[name]
    return written.has(name) && (kind === 'text' || kind === 'number') && typeof value === 'string'
      ? [[name, value] as const]
      : []
  })
  return children({
    entered: Object.fromEntries(entered),
    changes,
    fields,
    rareFields: advanced.map(toField),
    input: Object.keys(problems).length > 0 ? null : input,
    isTouched,
  })
}

function valueInWords(
  t: T,
  field: RunForm['steps'][number]['fields'][number],
  value: FormValues[string] | undefined,
  about: FormContext,
): string {
  if (typeof value === 'boolean') return t(value ? 'resources:yes' : 'resources:no')
  const options = field.kind === 'choice' ? field.choices : field.kind === 'checklist' ? field.options(about) : []
  const names = [value ?? ''].flat().map((item) => {
    const key = options.find((option) => option.value === item)?.label
    return key ? translateRunMessage(t, { key }) : sanitizeInlineName(item, 200)
  })
  return names.toSorted().join(', ') || '–'
}
