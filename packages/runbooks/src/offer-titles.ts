import type { Repair, RunbookId, TranslatableMessage } from '@steward/contracts'
import { toParams } from '@steward/messages'
import { configFixesByRule } from './guest/config/fixes.ts'
import { powerActions, type PowerAction } from './guest/power/actions.ts'
import { say } from './say.ts'

/** Builds the title of an offer. `textOf` returns a value of the offer's input as a string. */
type Title = (guest: { name: string }, textOf: (key: string) => string) => TranslatableMessage

const titles: Partial<Record<RunbookId, Title>> = {
  'guest-rescue': (guest, textOf) =>
    textOf('after') === 'start' ? say('offer.rescue-start', guest) : say('rescue.title', guest),
  'guest-power': (guest, textOf) => {
    const action = textOf('action')
    return isPower(action) ? say(`power.title-${action}`, guest) : say('offer.any', guest)
  },
  'backup-protect-former': () => say('former.offer'),
  'guest-clear-lock': (guest) => say('lock.title', guest),
  'guest-delete': (guest) => say('delete.title', guest),
  'guest-discard-hibernation': (guest) => say('hibernation.title', guest),
  'guest-agent': (guest) => say('agent.title', guest),
  'guest-update': (guest) => say('guest-update.title', guest),
  'guest-cloudinit': (guest) => say('cloudinit.title', guest),
  'guest-cloudinit-move': (guest) => say('snippet.move-title', guest),
  'guest-cloudinit-custom': (guest) => say('snippet.agent-offer', guest),
  'guest-boot-order': (guest) => say('boot.title', guest),
  'guest-like-template': (guest) => say('like.title', guest),
  'guest-fix': (guest, textOf) => say(configFixesByRule[textOf('rule')]?.title ?? 'offer.any', guest),
  'guest-snapshot-delete': (guest, textOf) => say('snapshot.title-delete', { ...guest, snapshot: textOf('name') }),
  'ha-clear-error': (guest, textOf) =>
    textOf('wanted') === 'started' ? say('offer.ha-started', guest) : say('offer.ha-stopped', guest),
  'node-start-service': (_, textOf) => say('service.title', { node: textOf('node'), service: textOf('service') }),
  'network-apply': (_, textOf) => say('network.apply-title', { node: textOf('node') }),
  'network-discard': (_, textOf) => say('network.discard-title', { node: textOf('node') }),
}

/** The label of an offer before it is planned: the title of its future plan, with the guest's name. */
export function offerTitle(
  { runbook, input, label }: Extract<Repair, { kind: 'plan' }>,
  name: string,
): TranslatableMessage {
  const title = titles[runbook]
  if (!title) return say('offer.repair', toParams('label', label))
  const values = new Map<string, unknown>(Object.entries(input ?? {}))
  return title({ name }, (key) => {
    const value = values.get(key)
    return typeof value === 'string' ? value : ''
  })
}

const isPower = (action: string): action is PowerAction => powerActions.some((known) => known === action)
