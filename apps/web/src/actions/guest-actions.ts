import type { GuestRow } from '@steward/contracts'
import { isOnUnreachableNode, unknownReasonLabel } from '../cluster/index.ts'
import { cleanText } from '../ui/index.ts'
import { type Action, type ActionContext, openInPveAction, runbookForbiddenReason } from './action.ts'
import { type GuestActionDefinition, guestActionDefinitions } from './guest-action-definitions.ts'

/** The actions of one guest. Pointless ones are left out; forbidden ones stay, with the reason. */
export function guestActions(guest: GuestRow, context: ActionContext): Action[] {
  const { hasOwnGuests } = context
  const applies = (verb: GuestActionDefinition) =>
    (guest.template ? verb.templates !== undefined : verb.templates !== 'only') &&
    (!hasOwnGuests ||
      (verb.forOwners === true &&
        (verb.runbook === undefined || !context.isSignedIn || context.offered.has(verb.runbook)))) &&
    (verb.fits?.(guest, context) ?? true)
  const actions = guestActionDefinitions.filter(applies).map((verb) => toAction(verb, guest, context))
  if (hasOwnGuests) return actions
  // Insert before Remove, which stays last.
  return actions.toSpliced(-1, 0, openInPveAction(context, guest.node, `${guest.kind}/${guest.id}`))
}

function toAction(verb: GuestActionDefinition, guest: GuestRow, context: ActionContext): Action {
  const { t } = context
  const { id, icon, group, runbook } = verb
  const head = verb.head?.(guest, context)
  const unreachable = guest.unknown !== null && isOnUnreachableNode(guest) ? unknownReasonLabel(guest.unknown, t) : null
  const off = runbook === undefined ? null : (runbookForbiddenReason(context, runbook) ?? unreachable)
  return {
    id,
    label: t(`actions:${id}`),
    icon,
    group,
    ...(head && { head }),
    ...(verb.isInTab && { searchOnly: true }),
    ...(verb.isAbrupt && { hint: t('actions:noShutdown') }),
    off: off ?? verb.off?.(guest, context) ?? null,
    target: verb.target(guest, context),
  }
}

/** The actions of several guests. Each plan names the guests that it does not apply to. */
export function bulkActions(vmids: readonly number[], context: ActionContext): Action[] {
  const otherStop = vmids.some((vmid) => context.isShutdownOverdue(String(vmid))) ? 'stop' : 'rescue'
  return guestActionDefinitions.flatMap(({ id, icon, group, runbook, bulk, isAbrupt }): Action[] => {
    const target = bulk?.(vmids, context)
    if (id === otherStop || !target || ('choices' in target && target.choices.length === 0)) return []
    const { t } = context
    const off = runbook === undefined ? null : runbookForbiddenReason(context, runbook)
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

export const plainGuestName = ({ name, id }: Pick<GuestRow, 'name' | 'id'>): string => cleanText(name ?? id, 63).plain
