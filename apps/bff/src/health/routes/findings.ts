import type { FindingRow, RulesReply } from '@steward/contracts'
import { queryLockHolders } from '../../channel/lock-holders.ts'
import type { SshAccessService } from '../../channel/service.ts'
import { createSettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { mayUseSsh } from '../../users/access/actor.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { markedAsSeen } from '../problems/past-events.ts'
import { readStuckDiagnosis } from '../problems/stuck.ts'
import { explainTask } from '../explain-task.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { AppError } from '../../runtime/app-error.ts'
import { actorOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'
import type { FastifyRequest } from 'fastify'

type Names =
  | 'readTaskExplanation'
  | 'readStuck'
  | 'listFindings'
  | 'listRules'
  | 'changeRules'
  | 'snoozeFinding'
  | 'markFinding'
  | 'markFindingSeen'
  | 'reopenFinding'
  | 'listIncidents'
  | 'markIncidentSeen'
type Deps = { requestAuth: RequestAuth; clock: Clock; audit: AuditLog; channel: Pick<SshAccessService, 'ask'> }

export function findingHandlers({ requestAuth, clock, audit, channel }: Deps): Pick<Handlers, Names> {
  const auditor = createSettingsAuditor({ clock, audit })
  /**
   * Snoozes, ignores or reopens a problem. That affects all users, so it requires the permission to change settings.
   */
  async function note(
    request: FastifyRequest,
    cluster: string,
    id: string,
    change: (held: FindingRow, by: string) => Partial<FindingRow> & { action: string; detail: string },
  ) {
    const actor = requestAuth.requireSettings(request, cluster)
    const { clusterView } = requestAuth.clusterView(request, cluster)
    const held = clusterView.diagnosis.findings().get(id)
    if (!held || !clusterView.view.access.row.findings(held))
      throw new AppError('not-found', 'This problem no longer exists.', { reason: { key: 'problem-gone' } })
    const { action, detail, ...values } = change(held, actor.user)
    await clusterView.diagnosis.change(id, values)
    clusterView.refresh()
    await auditor(action, actor, `${id} ${detail}`.trim(), { cluster })
    return { ok: true as const }
  }

  /** Hides the names of unchecked nodes and guests, and the problem counts, from users who may not see everything. */
  function forAccess({ diagnosis, view }: ClusterView): RulesReply {
    const reply = diagnosis.rules()
    if (view.access.seesAll) return reply
    const rules = reply.rules.map((rule) => ({
      ...rule,
      findings: 0,
      unseen: [],
      why: rule.why ? { ...rule.why, message: '' } : null,
    }))
    return { ...reply, rules }
  }

  return {
    listFindings: async ({ params }, { request }) =>
      (await requestAuth.readingView(request, params.cluster)).view.bytes('findings'),
    readTaskExplanation: async ({ params, query }, { request }) => {
      const { cluster, auth, clusterView } = await actorOf(requestAuth, request, params.cluster)
      return explainTask(clusterView, cluster.api(auth), query.upid)
    },
    readStuck: async ({ params }, { request }) => {
      const { cluster, user, auth, clusterView } = await actorOf(requestAuth, request, params.cluster)
      return readStuckDiagnosis({
        clusterView,
        api: cluster.api(auth),
        permissions: cluster.userAccess.get(user)?.permissions ?? {},
        vmid: params.vmid,
        clock,
        ...(mayUseSsh(user) && { lockHolders: (guest) => queryLockHolders(channel, params.cluster, guest) }),
      })
    },
    async listRules({ params }, { request }) {
      const clusterView = await requestAuth.readingView(request, params.cluster)
      const reply = forAccess(clusterView)
      // Exclusions name guests and tags that other users may not see.
      return clusterView.view.access.seesAll || requestAuth.maySet(request, params.cluster)
        ? reply
        : { ...reply, settings: { ...reply.settings, ignores: [] } }
    },
    async changeRules({ params, body }, { request }) {
      const actor = requestAuth.requireSettings(request, params.cluster)
      const { clusterView } = requestAuth.clusterView(request, params.cluster)
      await clusterView.diagnosis.changeSettings(body)
      clusterView.refresh()
      await auditor('rules-changed', actor, JSON.stringify(body).slice(0, 500), { cluster: params.cluster })
      return forAccess(clusterView)
    },
    snoozeFinding: ({ params, body }, { request }) => {
      if (body.until <= unixSeconds(clock))
        throw new AppError('bad-input', 'The end of a snooze must be in the future.', {
          reason: { key: 'end-in-past' },
          fields: { until: 'in the past' },
        })
      return note(request, params.cluster, body.id, (held, by) => ({
        snooze: { until: body.until, reason: body.reason, by },
        onPurpose: held.onPurpose,
        action: 'finding-snoozed',
        detail: body.reason,
      }))
    },
    markFinding: ({ params, body }, { request }) =>
      note(request, params.cluster, body.id, (held, by) => ({
        snooze: held.snooze,
        onPurpose: { at: unixSeconds(clock), reason: body.reason, by },
        action: 'finding-on-purpose',
        detail: body.reason,
      })),
    markFindingSeen: ({ params, body }, { request }) =>
      note(request, params.cluster, body.id, (held, by) => ({
        ...markedAsSeen(held, { at: unixSeconds(clock), by }),
        action: 'finding-seen',
        detail: '',
      })),
    listIncidents: async ({ params }, { request }) => ({
      incidents: (await requestAuth.readingView(request, params.cluster)).incidents(),
    }),
    async markIncidentSeen({ params, body }, { request }) {
      const actor = requestAuth.requireSettings(request, params.cluster)
      const { cluster, clusterView } = requestAuth.clusterView(request, params.cluster)
      if (!clusterView.incidents().some(({ id }) => id === body.id))
        throw new AppError('not-found', 'There is no such incident.', { reason: { key: 'problem-gone' } })
      await cluster.incidents.markSeen(body.id, actor.user)
      await auditor('incident-seen', actor, body.id, { cluster: params.cluster })
      return { ok: true as const }
    },
    reopenFinding: ({ params, body }, { request }) =>
      note(request, params.cluster, body.id, () => ({
        snooze: null,
        onPurpose: null,
        action: 'finding-reopened',
        detail: '',
      })),
  }
}
