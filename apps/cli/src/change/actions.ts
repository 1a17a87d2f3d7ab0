import { setTimeout } from 'node:timers/promises'
import { openApiPath, routes } from '@steward/contracts'
import { isLocale, type Locale, locales } from '@steward/messages'
import { UsageError } from '../usage.ts'
import { formatFields, formatRunbooks, runbooksIn } from './catalogue.ts'
import { createClient, type Client } from './client.ts'
import type { ConfirmFlags } from './confirm.ts'
import { parseAddress, readToken, readTrustedRoots, type ConnectionFlags } from './connection.ts'
import { decisions, type Decision } from './decisions.ts'
import { CommandError, exitStatus, type Outcome } from './exit-status.ts'
import { followRun } from './follow.ts'
import { withVmids } from './guest-names.ts'
import { makeChange } from './make-change.ts'
import { readText } from './read-text.ts'
import { parseInputFile, withArguments } from './run-input.ts'
import type { Session } from './session.ts'
import { translatorFor } from './strings.ts'
import { openTerminal } from './terminal.ts'

export type ChangeFlags = ConnectionFlags & ConfirmFlags & { input?: string; help?: boolean; decide?: Decision }
type Context = Pick<Session, 'terminal' | 't'> & { flags: ChangeFlags; locale: Locale }

export const applyCommand = (file: string, flags: ChangeFlags): Promise<void> =>
  execute(flags, async (context) => {
    const { requestForDocument } = await import('./document.ts')
    const request = await requestForDocument(await readText(file, context.t), file, context.locale)
    return makeChange(request, flags, await openSession(context))
  })

export const runCommand = (runbook: string | undefined, args: readonly string[], flags: ChangeFlags): Promise<void> =>
  execute(flags, async (context) => {
    const { terminal, t } = context
    const { client } = await connect(context, null)
    const runbooks = runbooksIn(await client(openApiPath))
    if (runbook === undefined) {
      terminal.print(...formatRunbooks(runbooks))
      return 'done'
    }
    const schema = runbooks.get(runbook)
    if (!schema) throw new CommandError('badInput', t('no-runbook', { name: runbook }))
    if (flags.help) {
      terminal.print(`steward run ${runbook}`, schema.description ?? '', '', ...formatFields(schema, t))
      return 'done'
    }
    const base = flags.input === undefined ? {} : parseInputFile(await readText(flags.input, t), flags.input, t)
    const input = withArguments(base, args, schema, t)
    const session = await openSession(context)
    return makeChange({ runbook, input: await withVmids(input, session) }, flags, session)
  })

export const followCommand = (run: string, flags: ChangeFlags): Promise<void> =>
  execute(flags, async (context) => {
    const id = /^(?:R-)?([1-9]\d{0,8})$/i.exec(run)?.[1]
    if (id === undefined) throw new CommandError('badInput', context.t('bad-run'))
    const session = await openSession(context)
    context.terminal.interruptNote = context.t('continues', { id })
    if (flags.decide) await session.api(`/runs/${id}/decide`, { what: flags.decide })
    return followRun(Number(id), session, flags.decide && decisions[flags.decide].goal)
  })

async function execute(flags: ChangeFlags, action: (context: Context) => Promise<Outcome>): Promise<void> {
  const { lang: locale = 'en' } = flags
  if (!isLocale(locale)) throw new UsageError(`--lang takes ${locales.join(' or ')}.`)
  const t = translatorFor(locale)
  const terminal = openTerminal(t('unchanged'))
  try {
    process.exitCode = exitStatus[await action({ flags, locale, terminal, t })]
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    terminal.warn(...error.lines)
    process.exitCode = exitStatus[error.outcome]
  }
}

async function connect({ flags, locale, t }: Context, token: string | null): Promise<{ url: string; client: Client }> {
  const url = parseAddress(flags.url, t)
  return { url, client: createClient({ url, token, locale, roots: await readTrustedRoots(flags.caFile, t) }, t) }
}

async function openSession(context: Context): Promise<Session> {
  const { flags, terminal, t } = context
  const { url, client } = await connect(context, await readToken(flags.tokenFile, t))
  const cluster = flags.cluster ?? (await onlyCluster(client, context))
  const api: Client = (path, body) => client(`/api/clusters/${encodeURIComponent(cluster)}${path}`, body)
  return { url, cluster, api, terminal, t, clock: { monotonic: () => performance.now(), sleep: setTimeout } }
}

async function onlyCluster(client: Client, { t }: Context): Promise<string> {
  const ids = (await client<{ id: string }[]>(routes.listClusterLines.path)).map(({ id }) => id)
  if (ids[0] === undefined) throw new CommandError('noAccess', t('no-cluster'))
  if (ids.length > 1) throw new CommandError('badInput', t('choose-cluster', { clusters: ids.join(', ') }))
  return ids[0]
}
