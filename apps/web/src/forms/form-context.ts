import { type FormContext, fieldsOf, parseForm, type RunForm, type FieldValue } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { Resolver } from 'react-hook-form'
import { pveQuery, useSession } from '../api/index.ts'
import { useClusterId, useNodes, useGuests, useStorages } from '../cluster/index.ts'
import { useLocale, type T } from '../messages/index.ts'
import { translateRunMessage } from '../runs/index.ts'
import { useRememberedChoices } from './fields/remembered-choices.ts'
import { useStoragesWithFiles } from './use-storages-with-files.ts'

export type FormValues = Record<string, FieldValue>
/** The cluster data that fields are validated against, and the page's language. */
export type FormClusterData = Pick<
  FormContext,
  | 'guests'
  | 'nodes'
  | 'storages'
  | 'config'
  | 'inside'
  | 'privateHosts'
  | 'replicas'
  | 'remembered'
  | 'locale'
  | 'isRoot'
  | 'withFiles'
> & { t: T }

/** The cluster data for a form. Returns the same object until something in it changes. */
export function useFormClusterData(
  t: T,
  { config, inside }: Pick<FormContext, 'config' | 'inside'>,
  form: RunForm,
): FormClusterData {
  const guests = useGuests().rows
  const nodes = useNodes().rows
  const storages = useStorages().rows
  const { privateHosts, user } = useSession()?.session ?? {}
  const jobs = useQuery({
    ...pveQuery(useClusterId(), 'replicationJobs', {}),
    enabled: form.needs === 'replicas',
  })
  const replicas = jobs.data?.data
  const remembered = useRememberedChoices(form)
  const { locale } = useLocale()
  const withFiles = useStoragesWithFiles(form, storages)
  return useMemo(
    () => ({
      t,
      config,
      inside,
      guests,
      nodes,
      storages,
      replicas,
      remembered,
      locale,
      withFiles,
      isRoot: user === 'root@pam',
      privateHosts: privateHosts ?? [],
    }),
    [t, config, inside, guests, nodes, storages, replicas, remembered, locale, withFiles, privateHosts, user],
  )
}

/** The field by which a form names its guest. */
export const guestFieldName = (form: RunForm): string | null =>
  fieldsOf(form).find(({ kind }) => kind === 'guest')?.name ?? null

/** The field by which a form names several guests. */
export const guestsFieldName = (form: RunForm): string | null =>
  fieldsOf(form).find(({ kind }) => kind === 'guests')?.name ?? null

export function buildFormContext(form: RunForm, typed: FormValues, known: FormClusterData): FormContext {
  const { guests, nodes, storages, config, inside, replicas, remembered, locale, withFiles, privateHosts = [] } = known
  const name = guestFieldName(form)
  const guest = name === null ? null : (guests.find(({ id }) => id === typed[name]) ?? null)
  return {
    guests,
    nodes,
    storages,
    config,
    inside,
    replicas,
    remembered,
    locale,
    withFiles,
    privateHosts,
    isRoot: known.isRoot,
    typed,
    guest,
  }
}

/** Validates input with the server's own schema, so that both report the same errors. */
export const createFormResolver =
  (form: RunForm): Resolver<FormValues, FormClusterData> =>
  (typed, known) => {
    if (!known) throw new Error('the form context is missing')
    const { problems } = parseForm(form, buildFormContext(form, typed, known))
    const wrong = Object.entries(problems).filter(([name]) => name !== '')
    if (wrong.length === 0) return { values: typed, errors: {} }
    const errors = wrong.map(
      ([name, says]) => [name, { type: 'rule', message: translateRunMessage(known.t, says) }] as const,
    )
    return { values: {}, errors: Object.fromEntries(errors) }
  }
