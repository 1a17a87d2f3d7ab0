import { randomUUID } from 'node:crypto'
import { propertiesOf, type RunCheck, type RunPlan, traitsOf } from '@steward/contracts'
import { confirmHint, confirmPlan, nameToConfirm, type ConfirmFlags } from './confirm.ts'
import { CommandError, NoResponse, type Outcome } from './exit-status.ts'
import { followRun } from './follow.ts'
import { formatPlan } from './format-plan.ts'
import { textOf, withReconnect, type Session } from './session.ts'

/** Plans a change, shows it, has it confirmed, starts it and follows it to its end. */
export async function makeChange(
  request: { runbook: string; input: unknown },
  flags: ConfirmFlags,
  session: Session,
): Promise<Outcome> {
  const { api, terminal, t, url, cluster } = session
  const plan = await api<RunPlan>('/runs/plan', request)
  const blocks = plan.checks.filter(({ level }) => level === 'block')
  // The server blocks a plan that would change nothing.
  if (blocks.length > 0 && blocks.every(({ id }) => id === 'same' || id === 'nothing')) {
    terminal.print(...blocks.map(({ says }) => textOf(says)), t('nothing-to-do'))
    return 'done'
  }
  terminal.print(...formatPlan(await withBlocksOfGuests(plan, session), t))
  if (plan.blocked || plan.busyWith !== null) throw new CommandError('blocked', t('unchanged'))
  const name = nameToConfirm(flags.yes && plan.isConfirmOptional ? { ...plan, confirm: null } : plan, cluster)
  if (flags.dryRun) {
    if (name !== null) terminal.print(confirmHint(name, t))
    terminal.print(t('unchanged'))
    return 'done'
  }
  await confirmPlan(name, flags, session)
  const id = await start(plan, session)
  terminal.print(t('started', { id, url: `${url}/c/${cluster}/runs/${id}` }))
  const outcome = await followRun(id, session)
  if (outcome === 'done' && leavesOutRuns(plan)) throw new CommandError('failed', t('left-out'))
  // Only the token that has started the run gets the secret, so no page can show it.
  if (outcome === 'done' && traitsOf(plan.runbook).makesToken) {
    const { secret } = await api<{ secret: string | null }>(`/runs/${id}/secret`, {})
    if (secret === null) throw new CommandError('failed', t('secret-lost'))
    terminal.print(t('new-secret', { secret }))
  }
  return outcome
}

/** A batch lists the blocks of its child runs among their warnings. The plan of each guest tells them apart. */
async function withBlocksOfGuests(plan: RunPlan, { api }: Session): Promise<RunPlan> {
  const { guests } = propertiesOf(plan.input)
  if (!plan.blocked || traitsOf(plan.runbook).result !== 'document' || guests === undefined) return plan
  const blocks = new Map<string, RunCheck>()
  for (const [vmid, guest] of Object.entries(propertiesOf(guests))) {
    if (!plan.checks.some(({ id }) => id.startsWith(`${vmid}/`))) continue
    const { checks } = await api<RunPlan>('/runs/plan', {
      runbook: 'guest-wanted',
      input: { ...propertiesOf(guest), vmid: Number(vmid) },
    })
    for (const check of checks) if (check.level === 'block') blocks.set(`${vmid}/${check.id}`, check)
  }
  return {
    ...plan,
    checks: plan.checks.map((check) =>
      blocks.has(check.id) ? { ...blocks.get(check.id), ...check, level: 'block' } : check,
    ),
  }
}

async function start({ runbook, input, hash, confirm }: RunPlan, session: Session): Promise<number> {
  const { api, terminal, t } = session
  // With the same key, a repeated request returns the same run.
  const body = { runbook, input, hash, key: randomUUID(), ...(confirm !== null && { confirm }) }
  terminal.interruptNote = t('maybe-started')
  try {
    return (await withReconnect(session, () => api<{ id: number }>('/runs', body))).id
  } catch (error) {
    throw error instanceof NoResponse ? new CommandError('noAccess', ...error.lines, t('maybe-started')) : error
  }
}

/** An ad-hoc batch drops its blocked child runs, and succeeds without them. */
function leavesOutRuns({ checks }: RunPlan): boolean {
  const { can = 0, same = 0, count = 0 } = checks.find(({ id }) => id === 'many')?.says.params ?? {}
  return Number(can) + Number(same) < Number(count)
}
