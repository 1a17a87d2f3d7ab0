import type { GuestRow } from '@steward/contracts'
import { isAway, whyUnknown } from '../cluster/index.ts'
import { cleanText } from '../ui/index.ts'
import { type Action, type ActionContext, openInPve, whyForbidden } from './action.ts'
import { type GuestVerb, guestVerbs } from './guest-verbs.ts'

/** The actions of one guest. Pointless ones are left out; forbidden ones stay, with the reason. */
export function guestActions(guest: GuestRow, context: ActionContext): Action[] {
  const { hasOwnGuests } = context
  const applies = (verb: GuestVerb) =>
    (guest.template ? verb.templates !== undefined : verb.templates !== 'only') &&
    (!hasOwnGuests ||
      (verb.forOwners === true &&
        (verb.runbook === undefined || !context.isSignedIn || context.offered.has(verb.runbook)))) &&
    (verb.fits?.(guest, context) ?? true)
  const actions = guestVerbs.filter(applies).map((verb) => toAction(verb, guest, context))
  if (hasOwnGuests) return actions
  // Insert before Remove, which stays last.
  return actions.toSpliced(-1, 0, openInPve(context, guest.node, `${guest.kind}/${guest.id}`))
}

function toAction(verb: GuestVerb, guest: GuestRow, context: ActionContext): Action {
  const { t } = context
  const { id, icon, group, runbook } = verb
  const head = verb.head?.(guest, context)
  const unreachable = guest.unknown !== null && isAway(guest) ? whyUnknown(guest.unknown, t) : null
  const off = runbook === undefined ? null : (whyForbidden(context, runbook) ?? unreachable)
  return {
    id,
    label: t(`actions:${id}`),
    icon,
    group,
    ...(head && { head }),
    ...(verb.isAbrupt && { hint: t('actions:noShutdown') }),
    off: off ?? verb.off?.(guest, context) ?? null,
    target: verb.target(guest, context),
  }
}

/** The actions of several guests. Each plan names the guests that it does not apply to. */
export function bulkActions(vmids: readonly number[], context: ActionContext): Action[] {
  return guestVerbs.flatMap(({ id, icon, group, runbook, bulk, isAbrupt }): Action[] => {
    const target = bulk?.(vmids, context)
    if (!target || ('choices' in target && target.choices.length === 0)) return []
    const { t } = context
    const off = runbook === undefined ? null : whyForbidden(context, runbook)
    const isUsual = id === 'start' || id === 'shutdown' || id === 'reboot'
    return [
      {
        id,
        label: t(`actions:${id}`),
        icon,
        group,
        off,
        target,
        ...(isUsual && { head: 'usual' }),
        ...(isAbrupt && { hint: t('actions:noShutdown') }),
      },
    ]
  })
}

export const plainName = ({ name, id }: Pick<GuestRow, 'name' | 'id'>): string => cleanText(name ?? id, 63).plain
