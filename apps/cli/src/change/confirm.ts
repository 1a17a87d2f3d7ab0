import type { RunPlan } from '@steward/contracts'
import { destroyingEffects, detachedDisks, guestsLosingCards, mayDestroyData } from './data-loss.ts'
import { CommandError } from './exit-status.ts'
import type { Session } from './session.ts'
import { shellWord } from './shell-word.ts'
import { type Translate, isYes } from './strings.ts'

export type ConfirmFlags = { yes?: boolean; confirm?: string; dryRun?: boolean }

/**
 * The name that confirms a plan; null if a yes is enough. It names the guests that lose something, so that a script's
 * `--confirm` stops working when a later plan affects others.
 */
export function nameToConfirm(plan: RunPlan, cluster: string): string | null {
  // The server confirms a batch by its size, which would also fit other guests.
  const isCount = plan.subject.kind === 'bulk' && /^\d+$/.test(plan.confirm ?? '')
  if (plan.confirm !== null && !isCount) return plan.confirm
  const losing = [...detachedDisks(plan).map(({ vmid }) => vmid), ...guestsLosingCards(plan)]
  if (losing.length === 0 && !mayDestroyData(plan)) return plan.confirm
  const { subject } = plan
  const vmids = new Set([...losing, ...destroyingEffects(plan).flatMap(({ id }) => id ?? [])])
  if (subject.kind === 'guest') vmids.add(subject.id)
  if (vmids.size === 0)
    return plan.confirm ?? (subject.kind === 'node' || subject.kind === 'storage' ? subject.id : cluster)
  // The list of guests can lag behind a new name.
  const titles = [plan, ...plan.steps].map(({ title }) => title.params ?? {})
  return [...vmids].map((vmid) => titles.find((params) => String(params['vmid']) === vmid)?.['name'] ?? vmid).join(',')
}

export const confirmHint = (name: string, t: Translate): string => t('needs-name', { name: shellWord(name) })

/** Returns only if the flags or the user agree. */
export async function confirmPlan(
  name: string | null,
  { yes, confirm }: ConfirmFlags,
  { terminal, t }: Session,
): Promise<void> {
  const refusal = (...reasons: string[]) => new CommandError('notConfirmed', ...reasons, t('unchanged'))
  if (name === null) {
    if (yes) return
    if (!terminal.isInteractive) throw refusal(t('needs-yes'))
    if (!isYes(await terminal.ask(t('ask-yes')))) throw refusal()
  } else if (confirm !== name) {
    if (yes || confirm !== undefined || !terminal.isInteractive) throw refusal(confirmHint(name, t))
    if ((await terminal.ask(t('ask-name', { name }))) !== name) throw refusal()
  }
}
