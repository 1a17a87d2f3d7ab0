import { propertiesOf } from '@steward/contracts'
import type { RunForm as Form } from '@steward/runbooks/forms'
import { useLocation, useSearch } from '@tanstack/react-router'
import { useNavigateInPage } from '../routes/index.ts'

export const planStep = 'plan'

/** The current step of a form is part of the URL, so that the browser's Back button goes back one step. */
export function useStepNavigation(form: Form) {
  const navigate = useNavigateInPage()
  const search = useSearch({ strict: false })
  const hadNoSecrets = useLocation({ select: ({ state }) => propertiesOf(state)['hadNoSecrets'] === true })
  const step = Number(search.step ?? 1) - 1
  const change = (next: { step?: string; draft?: string }, replace: boolean, state = {}) =>
    navigate({ search: (now) => ({ ...now, ...next }), state, replace, resetScroll: !replace })
  return {
    at: search.step === planStep ? planStep : step >= 0 && step < form.steps.length ? step : 0,
    go: (to: number) => change({ step: String(to + 1) }, false),
    /** Whether this plan was made without a password. The browser's history keeps that through a reload. */
    hadNoSecrets,
    showPlan: (state: { hadNoSecrets: boolean }) => change({ step: planStep }, search.step === planStep, state),
    /** Replaces the current step in the browser's history, so that Back does not return to it. */
    turnTo: (to: number) => change({ step: String(to + 1) }, true),
    named: (draft: string) => change({ draft }, true),
  } as const
}

export type StepNavigation = ReturnType<typeof useStepNavigation>

/**
 * Field values passed in the URL. Anyone can craft such a link, so only strings are accepted, and the form validates
 * them like typed input.
 */
export function useUrlFieldValues(): Record<string, string> {
  const { given = '{}' } = useSearch({ strict: false })
  try {
    const texts = Object.entries(propertiesOf(JSON.parse(given)))
    return Object.fromEntries(texts.filter((entry): entry is [string, string] => typeof entry[1] === 'string'))
  } catch {
    return {}
  }
}
