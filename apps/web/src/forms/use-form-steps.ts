import { uncheckedRequest } from '@steward/contracts'
import { fieldsOf, parseForm, isShown, type FormField, type RunForm } from '@steward/runbooks/forms'
import { useEffect, useEffectEvent, useState } from 'react'
import { api, apiQuery, queryClient, toApiError, useSubmit } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { translateRunMessage, type RunRequest } from '../runs/index.ts'
import { buildFormContext, guestFieldName } from './form-context.ts'
import { useDeferredPress } from './use-deferred-press.ts'
import { useOptionsLoadState } from './use-options-load-state.ts'
import type { RunFormState } from './use-run-form.ts'
import { planStep, type StepNavigation } from './use-step-navigation.ts'

type Options = { form: RunForm; vmid: string | undefined; way: StepNavigation; state: RunFormState }

export type ListedStep = {
  index: number
  title: RunForm['steps'][number]['title']
  fields: readonly FormField[]
  state: 'done' | 'now' | 'later'
}

/** The steps of a form, one after another, and the plan at their end. */
export function useFormSteps({ form, vmid, way, state }: Options) {
  const { about, fromAddress, keeper, trigger } = state
  const { runRequest, submit } = useAskedPlan({ form, way, state })
  const at = way.at === planStep ? form.steps.length : way.at
  const guestName = guestFieldName(form)
  const fieldsIn = (index: number) =>
    (form.steps[index]?.fields ?? []).filter(
      (field) =>
        isShown(field, about) &&
        !(vmid !== undefined && field.name === guestName) &&
        !(field.given && fromAddress[field.name] !== undefined),
    )
  const fields = fieldsIn(at)
  // A step without any applicable field is skipped.
  const steps = [...form.steps.keys()].filter((index) => index === at || fieldsIn(index).length > 0)
  const after = steps.find((index) => index > at)
  const isRight = () =>
    trigger(
      fields.map(({ name }) => name),
      { shouldFocus: true },
    )
  const next = useDeferredPress(async () => {
    if (!(await isRight())) return
    if (after === undefined) return submit.run()
    await keeper.flush()
    way.go(after)
  })
  const finish = useDeferredPress(async () => {
    if (await isRight()) submit.run()
  })
  const list = form.steps.flatMap(({ title }, index): ListedStep[] =>
    steps.includes(index)
      ? [{ index, title, fields: fieldsIn(index), state: index < at ? 'done' : index === at ? 'now' : 'later' }]
      : [],
  )
  return {
    runRequest,
    submit,
    /** The current step; undefined on the plan step. */
    step: form.steps[at],
    fields,
    list,
    before: steps.findLast((index) => index < at),
    isLast: after === undefined,
    isBusy: submit.busy || next.waits || finish.waits,
    /** Goes to a step. A later step only opens once the current one is valid. */
    go: (index: number) => {
      if (index < at) way.go(index)
      else void isRight().then((is) => is && way.go(index))
    },
    /** Skips to the plan, keeping the current values of the later steps. */
    finish: () => {
      if (!submit.busy) finish.press()
    },
    press: () => {
      if (!submit.busy) next.press()
    },
  }
}

/** Requests the plan for the entered values, or returns to the first step with an error. */
function useAskedPlan({ form, way, state }: Omit<Options, 'vmid'>) {
  const cluster = useClusterId()
  const { about, known, keeper, getValues, setError, trigger, watch } = state
  const [runRequest, setRunRequest] = useState<RunRequest | null>(null)
  useEffect(() => {
    const subscription = watch(() => setRunRequest(null))
    return () => subscription.unsubscribe()
  }, [watch])
  const stepOf = (name: string) => form.steps.findIndex(({ fields }) => fields.some((field) => field.name === name))
  const submit = useSubmit(async () => {
    const all = fieldsOf(form).filter((field) => isShown(field, about))
    const isRight = await trigger(all.map(({ name }) => name))
    const { input, problems } = parseForm(form, buildFormContext(form, getValues(), known))
    if (!isRight) return way.go(Math.max(0, stepOf(Object.keys(problems).find((name) => name !== '') ?? '')))
    try {
      const made = await api.planRun({ params: { cluster }, body: { runbook: form.runbook, input } })
      // From here on, use the plan's own input, in which secrets are replaced by references, so that they are sent only
      // once.
      const next = uncheckedRequest(made)
      queryClient.setQueryData(apiQuery('planRun', { params: { cluster }, body: next }).queryKey, made)
      state.keepFilled()
      await keeper.flush()
      setRunRequest(next)
      way.showPlan({ hadNoSecrets: !all.some(({ kind, name }) => kind === 'secret' && getValues()[name]) })
    } catch (error) {
      const says = Object.entries(toApiError(error).body?.says ?? {}).map(
        ([path, said]) => [path.split('.')[0] ?? '', said] as const,
      )
      const own = says.filter(([name]) => stepOf(name) >= 0)
      if (own.length === 0) throw error
      way.go(Math.min(...own.map(([name]) => stepOf(name))))
      for (const [name, said] of own) setError(name, { type: 'server', message: translateRunMessage(known.t, said) })
    }
  })
  // The page was opened directly at the plan step, on another day or device, so the plan must be requested again.
  const isMissing = way.at === planStep && runRequest === null
  // A draft has no suggested values either: they follow from these lists, and from the replies of nodes.
  const isLoading = [useOptionsLoadState('storage'), useOptionsLoadState('guest')].includes('asking')
  const again = useDeferredPress(() => submit.run())
  const ask = useEffectEvent(() => {
    // A draft has no passwords: without this step, the plan would silently do without one that was typed before.
    const untyped = fieldsOf(form).find(
      (field) => field.kind === 'secret' && isShown(field, about) && !getValues()[field.name],
    )
    if (untyped && !way.hadNoSecrets) way.turnTo(stepOf(untyped.name))
    else again.press()
  })
  useEffect(() => {
    if (isMissing && !isLoading) ask()
  }, [isMissing, isLoading])
  return { runRequest, submit }
}
