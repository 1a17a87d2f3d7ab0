import type { FirewallAnswer, FirewallLog, FirewallStatus } from '@steward/contracts'
import {
  answerFirewallQuestion,
  findFirewallTarget,
  readFirewallStatus,
  type ExternalClient,
  type PveReader,
} from '@steward/runbooks'
import * as z from 'zod'
import { AppError } from '../../runtime/app-error.ts'
import type { Clock } from '../../runtime/clock.ts'
import type { Actor } from '../../users/access/actor.ts'
import { throwReadError } from '../runs/execute/errors.ts'
import { wayOf } from '../runs/plan/plan-reader.ts'
import { createPveReader } from '../runs/reader/pve-reader.ts'

export type FirewallLookupDeps = { clock: Clock; webClient: ExternalClient }

const readerOf = (actor: Actor, { clock, webClient }: FirewallLookupDeps): PveReader =>
  createPveReader({ ...wayOf(actor), clock, outside: webClient, requestAddress: actor.address })

const invalid = (field: string, message: string) => new AppError('bad-input', message, { fields: { [field]: message } })
const notFound = () => new AppError('not-found', 'Node or guest not found.')

export async function readFirewall(actor: Actor, scope: string, deps: FirewallLookupDeps): Promise<FirewallStatus> {
  const status = await readFirewallStatus(readerOf(actor, deps), scope).catch(throwReadError)
  if (!status) throw notFound()
  return status
}

export async function checkFirewall(
  actor: Actor,
  question: Parameters<typeof answerFirewallQuestion>[1],
  deps: FirewallLookupDeps,
): Promise<FirewallAnswer> {
  if (question.protocol !== 'ping' && question.port === undefined)
    throw invalid('port', '`port` is required for TCP and UDP.')
  const answer = await answerFirewallQuestion(readerOf(actor, deps), question).catch(throwReadError)
  if (answer === 'not-found') throw notFound()
  if (answer === 'mixed-families') throw invalid('to', 'Both addresses must be IPv4, or both IPv6.')
  return answer
}

const logLines = 100
const LogRows = z.array(z.object({ t: z.string() }))

/** PVE counts from the start of the file, so its length is needed first. */
export async function readFirewallLog(
  { cluster, auth, clusterView: { view } }: Actor,
  scope: string,
): Promise<FirewallLog> {
  const target = findFirewallTarget(scope, { nodes: view.rows('nodes'), guests: view.rows('guests') })
  if (!target) throw notFound()
  const readFrom = (start: number) =>
    cluster
      .api(auth)
      .callRaw({ method: 'GET', path: `${target.path}/log`, args: { ...target.values, start, limit: logLines } })
  const first = await readFrom(0)
  const skipped = (first.total ?? 0) - logLines
  const { data } = skipped > 0 ? await readFrom(skipped) : first
  return { lines: LogRows.parse(data).flatMap(({ t }) => (t === 'no content' ? [] : t)) }
}
