import { isDeepStrictEqual } from 'node:util'
import { fieldsOf, formOf, toTyped, type FormContext, type Runbook } from '@steward/runbooks'
import type { Actor } from '../../../../users/access/actor.ts'

/**
 * The sent fields that the runbook's form would not offer with the other values, such as `vmids` when all guests are
 * selected. Those with their default value are left out. Some runbooks obey such a field all the same.
 */
export function hiddenFields(
  book: Runbook,
  { sent, parsed }: Record<'sent' | 'parsed', Readonly<Record<string, unknown>>>,
  { poller }: Actor['clusterView'],
): string[] {
  const form = formOf(book)
  if (!form) return []
  const fields = fieldsOf(form)
  const conditional = fields.filter(
    ({ name, shown, optional, standard }) =>
      shown && optional && name in sent && !isDeepStrictEqual(toTyped(sent[name]), standard),
  )
  if (conditional.length === 0) return []
  const { guests, nodes, storages } = poller.clusterState()
  const guest = guests.get(String(toTyped(parsed['vmid']))) ?? null
  const config = (guest && poller.gathered().inputs.guestConfigs.read.get(guest.id)?.value.values) ?? null
  // The configuration may not have been polled yet, so the form may have known more than is known here.
  let isUncertain = false
  const context: FormContext = {
    typed: Object.fromEntries(fields.map(({ name }) => [name, toTyped(parsed[name]) ?? ''])),
    guests: [...guests.values()],
    nodes: [...nodes.values()],
    storages: [...storages.values()],
    guest,
    get config() {
      isUncertain = guest !== null && config === null
      return config
    },
    inside: null,
  }
  return conditional.flatMap(({ name, shown }) => {
    isUncertain = false
    return shown?.(context) === false && !isUncertain ? [name] : []
  })
}
