import type { InputOf, RunbookId, RunCheck, TranslatableMessage } from '@steward/contracts'
import { say, type RunMessageKey } from '../say.ts'
import { canPrepare, mayFollowUnlock, type Preparation } from './preparations.ts'

export type WayOut = NonNullable<RunCheck['waysOut']>[number]
type Page = Extract<WayOut, { kind: 'page' }>['page']
type Reason = Extract<WayOut, { kind: 'none' }>['reason']

/** A failed check, and the request that it belongs to. */
export type Blocked = {
  runbook: string
  input: Readonly<Record<string, unknown>>
  /** The names in the runbook's input, including those that were left out. */
  fields: readonly string[]
  hasForm: boolean
  params: NonNullable<TranslatableMessage['params']>
  /** The guest and the node that the check is about. */
  vmid: number | null
  node: string | null
  instead: RunCheck['instead']
}

/** Returns null if it does not apply to this request, because a check may serve many runbooks. */
export type Offer = (blocked: Blocked) => WayOut | null
/** The harmless way comes first. */
export type Offers = readonly [Offer, ...Offer[]]
export type OfferTable = Partial<Record<RunMessageKey, Offers>>

const none =
  (reason: Reason): Offer =>
  () => ({ kind: 'none', reason, label: say(`way.none-${reason}`) })

export const temporary = none('temporary')
export const needless = none('needless')
export const missing = none('missing')
export const forbidden = none('forbidden')
/** Takes work in a shell, in the firmware or in PVE, which the check describes. */
export const manual = none('manual')
export const unsupported = none('unsupported')

/** The first of these fields that the runbook has. */
export const field =
  (...names: string[]): Offer =>
  ({ fields, hasForm }) => {
    const name = names.find((candidate) => fields.includes(candidate))
    return name === undefined ? null : { kind: 'field', field: name, hasForm, label: say('way.edit') }
  }

/** For a check of the whole input. */
export const anyField = ({ hasForm }: Blocked): WayOut => ({
  kind: 'field',
  field: null,
  hasForm,
  label: say('way.edit'),
})

/** The page of a guest or node falls back to their list. */
export const page =
  (name: Exclude<Page, 'storage'>): Offer =>
  (blocked) => {
    const [owner] = name.split('-')
    if (owner !== 'guest' && owner !== 'node')
      return { kind: 'page', page: name, id: null, label: say(`way.page-${name}`) }
    const id = owner === 'guest' ? blocked.vmid : blocked.node
    return id === null
      ? page(`${owner}s`)(blocked)
      : { kind: 'page', page: name, id: String(id), label: say(`way.page-${name}`) }
  }

/** A storage's page proposes what to delete. */
export const freeUpSpace: Offer = (blocked) => {
  const { node, params } = blocked
  if (node === null || params['storage'] === undefined) return page('storages')(blocked)
  return { kind: 'page', page: 'storage', id: `${node}/${params['storage']}`, label: say('way.page-storage') }
}

export const plan =
  <Id extends RunbookId>(label: RunMessageKey, runbook: Id, inputOf: (blocked: Blocked) => InputOf<Id> | null): Offer =>
  (blocked) => {
    const input = inputOf(blocked)
    return input === null ? null : { kind: 'plan', label: say(label, blocked.params), runbook, input }
  }

export const form =
  <Id extends RunbookId>(
    label: RunMessageKey,
    runbook: Id,
    inputOf: (blocked: Blocked) => Partial<InputOf<Id>> | null = () => ({}),
  ): Offer =>
  (blocked) => {
    const input = inputOf(blocked)
    return input === null ? null : { kind: 'form', label: say(label, blocked.params), runbook, input }
  }

/** The request that the check itself names, because it takes more than the check's parameters. */
export const instead =
  (label: RunMessageKey): Offer =>
  ({ instead: request }) =>
    request ? { kind: 'plan', label: say(label), ...request } : null

/** The same change after a preparation; `otherwise` for the runbooks that it cannot be combined with. */
export const steps =
  (first: Preparation, otherwise: Offer): Offer =>
  (blocked) => {
    const { runbook, input, params } = blocked
    if (!canPrepare(first, runbook) || !mayFollowUnlock(runbook, params['lock'])) return otherwise(blocked)
    const label = say(`way.${first}-first`, { context: runbook, count: Number(params['newer'] ?? 1) })
    return { kind: 'steps', label, runbook: 'prepared-change', input: { first, runbook, input } }
  }

export const either =
  (first: Offer, otherwise: Offer): Offer =>
  (blocked) =>
    first(blocked) ?? otherwise(blocked)
