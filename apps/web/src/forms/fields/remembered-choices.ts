import type { RememberedChoices } from '@steward/contracts'
import { decodeSshKeys } from '@steward/pve-format'
import { fieldsOf, parseForm, type FormContext, type RunForm } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import { api, apiQuery, queryClient } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

const queryOf = (cluster: string) => apiQuery('readChoices', { params: { cluster } })

export function useRememberedChoices(form: RunForm): RememberedChoices | undefined {
  return useQuery({ ...queryOf(useClusterId()), enabled: fieldsOf(form).some(({ kind }) => kind === 'keys') }).data
}

export async function changeChoices(
  cluster: string,
  body: Parameters<typeof api.changeChoices>[0]['body'],
): Promise<void> {
  queryClient.setQueryData(queryOf(cluster).queryKey, await api.changeChoices({ params: { cluster }, body }))
}

/** Saves the keys and the mirror of a form whose change has started. Keys that came with a guest may be anybody's. */
export function rememberChoices(cluster: string, form: RunForm, about: FormContext): void {
  const { keys, mirror, mirrorUrl } = parseForm(form, about).input
  if (form.forgetsChoices || !fieldsOf(form).some(({ kind }) => kind === 'keys')) return
  const inherited = decodeSshKeys(about.config?.['sshkeys'])
  const isOwn = (key: string) => !inherited.includes(key) || about.remembered?.keys.some(({ line }) => line === key)
  changeChoices(cluster, {
    usedKeys: Array.isArray(keys) ? keys.map(String).filter(isOwn) : [],
    ...(typeof mirror === 'string' && mirror !== fallbackMirror(form, about) && { mirror }),
    ...(typeof mirrorUrl === 'string' && { mirrorUrl }),
    // Only a suggestion is lost, which is no reason to disturb the page of a running change.
  }).catch(() => undefined)
}

/** If the remembered mirror lacks one image, the suggested replacement is not the user's new choice. */
const fallbackMirror = (form: RunForm, about: FormContext) =>
  about.remembered?.mirror
    ? fieldsOf(form)
        .find(({ name }) => name === 'mirror')
        ?.suggest?.(about)
    : null
