import {
  vmsClonedBy,
  isRunbookOffered,
  linesAtNextStart,
  offerTitle,
  runbooks,
  guestsWrittenBy,
  type ExternalClient,
} from '@steward/runbooks'
import { createSettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Actor } from '../../users/access/actor.ts'
import { withScriptText } from '../../channel/guest-scripts.ts'
import { rootRunId } from '../../changes/runs/batch/root-run.ts'
import { decisionsFor } from '../../changes/runs/decisions.ts'
import { inEnglish } from '../../changes/runs/english-messages.ts'
import type { RootSignIn, RootTickets } from '../../changes/runs/execute/root-tickets.ts'
import type { RunExecutor } from '../../changes/runs/execute/run-executor.ts'
import { readConfig } from '../../changes/runs/reader/guest/guest-config.ts'
import type { NewSecrets } from '../../changes/runs/new-secrets.ts'
import { checkGuestAccess } from '../../changes/runs/result/guest-access.ts'
import type { RunService } from '../../changes/runs/service.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import { offersFor } from '../../health/problems/offers.ts'
import { listSavePoints } from '../../changes/lookups/save-points.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { AppError } from '../../runtime/app-error.ts'
import { actorOf, signedInActor, viewerOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { noteShownByRun } from '../../changes/runs/shown-by-run.ts'

type Names =
  | 'listRunbooks'
  | 'listOffers'
  | 'listRuns'
  | 'listChildRuns'
  | 'planRun'
  | 'exportRun'
  | 'startRun'
  | 'readRun'
  | 'checkCreatedGuest'
  | 'takeNewSecret'
  | 'decideRun'
  | 'signInForRun'
  | 'listSavePoints'
  | 'changeFreeze'
type Deps = {
  requestAuth: RequestAuth
  clock: Clock
  runs: RunService
  executor: RunExecutor
  roots: RootTickets
  newSecrets: NewSecrets
  store: Pick<RunStore, 'ofRunbooks' | 'childrenOf'>
  audit: AuditLog
  webClient: ExternalClient
  wake: () => void
}

// oxlint-disable-next-line max-lines-per-function -- a flat list of handlers
export function runHandlers({
  requestAuth,
  clock,
  runs,
  executor,
  roots,
  newSecrets,
  store,
  audit,
  webClient,
  wake,
}: Deps): Pick<Handlers, Names> {
  const auditor = createSettingsAuditor({ clock, audit })
  /** Signs in as root@pam for a run, and records the attempt in the audit log. */
  async function signInAsRoot({ cluster, user, address }: Actor, given: RootSignIn, detail: string) {
    const note = (outcome: 'done' | 'refused') =>
      auditor('run-root-sign-in', { user, address }, detail, { cluster: cluster.record.id, outcome })
    try {
      const auth = await roots.signIn(cluster, given, address)
      await note('done')
      return auth
    } catch (error) {
      if (error instanceof AppError && error.code === 'sign-in-refused') await note('refused')
      throw error
    }
  }

  return {
    listRunbooks: async ({ params }, { request }) => {
      const { cluster, user } = await viewerOf(requestAuth, request, params.cluster)
      const own = cluster.userAccess.get(user)?.permissions
      const held = own && new Set(Object.values(own).flatMap((privileges) => Object.keys(privileges)))
      const has = (privilege: string) =>
        !held || held.has(privilege) || [...held].some((lock) => lock.startsWith(`${privilege}.`))
      return runbooks.filter((book) => isRunbookOffered(book, has)).map(({ id }) => id)
    },
    async takeNewSecret({ params }, { request }) {
      const actor = await actorOf(requestAuth, request, params.cluster)
      const { record } = await runs.find(actor, Number(params.run))
      return { secret: newSecrets.take({ ...record, user: actor.user }) }
    },
    listOffers: async ({ params, query: { guide, vmid = '', node, service, rule, snapshot } }, { request }) => {
      const { clusterView } = await viewerOf(requestAuth, request, params.cluster)
      if (node !== undefined && service !== undefined)
        return offersFor({ guide, subject: { kind: 'node', id: node }, params: { service } }).map((offer) => ({
          runbook: offer.runbook,
          input: offer.input,
          title: offerTitle(offer, node),
        }))
      const row = clusterView.poller.clusterState().guests.get(vmid)
      const guest = row ? clusterView.view.access.row.guests(row) : null
      if (!guest) return []
      const offers = offersFor({
        guide,
        subject: { kind: 'guest', id: vmid },
        ...(rule !== undefined && { rule }),
        ...(snapshot !== undefined && { params: { count: 1, snapshots: snapshot } }),
      })
      return offers.map((offer) => ({
        runbook: offer.runbook,
        input: offer.input,
        title: offerTitle(offer, guest.name ?? vmid),
      }))
    },
    listRuns: async ({ params, query }, { request }) =>
      runs.list(await viewerOf(requestAuth, request, params.cluster), query.before),
    listChildRuns: async ({ params, query }, { request }) =>
      runs.listChildren(await viewerOf(requestAuth, request, params.cluster), query.before),
    planRun: async ({ params, body }, { request }) =>
      runs.plan(await actorOf(requestAuth, request, params.cluster), {
        ...body,
        isFromClient: true,
      }),
    exportRun: async ({ params, body: { form, ...wanted } }, { request }) => {
      const actor = await actorOf(requestAuth, request, params.cluster)
      const plan = await runs.plan(actor, { ...wanted, isFromClient: true })
      const { title, runbook, steps, input } = plan
      // A plan that only lacks a permission has its steps, and an administrator can run the script.
      if (plan.blocked && steps.length === 0) {
        const reasons = plan.checks.flatMap(({ level, says }) => (level === 'block' ? [inEnglish(says)] : []))
        throw new AppError('run-blocked', ['This change is blocked, so it cannot be exported.', ...reasons].join(' '))
      }
      // Loaded on demand, because few users export plans and the libraries would stay in memory.
      const { exportPlan, toStewardScript } = await import('@steward/runbooks/export')
      // A list of PVE calls would roll back every time.
      const hasBranches = steps.some(({ conditional }) => conditional)
      if (hasBranches && form !== 'shell') return { form, ...toStewardScript(form, params.cluster, plan) }
      if (hasBranches)
        throw new AppError(
          'bad-input',
          'This change decides as it goes, which a list of commands cannot. Export it for curl, Python or Ansible.',
          {
            reason: { key: 'export-conditional' },
          },
        )
      const api = actor.cluster.api(actor.auth)
      const concerned = [
        ...vmsClonedBy(steps).map((vm) => ({ ...vm, kind: 'qemu' as const })),
        ...guestsWrittenBy(steps),
      ]
      const read = await Promise.all(
        concerned.map(async ({ kind, node, vmid }) => {
          const config = await readConfig(api, { kind, node, vmid: Number(vmid) })
          return [vmid, { ...linesAtNextStart(config), digest: config.digest }] as const
        }),
      )
      const configs = Object.fromEntries(read)
      return {
        form,
        ...exportPlan(form, { title, runbook, steps: steps.map(withScriptText), translate: inEnglish, input, configs }),
      }
    },
    startRun: async ({ params, body: { root, ...body } }, { request }) => {
      const actor = await actorOf(requestAuth, request, params.cluster)
      if (root && actor.kind === 'token')
        throw new AppError('forbidden', 'An API token only has its own permissions. Omit the password of root@pam.', {
          reason: { key: 'token-no-root' },
        })
      const auth = root && (await signInAsRoot(actor, root, body.runbook))
      return runs.start(actor, {
        ...body,
        isFromClient: true,
        ...(auth && { root: auth }),
      })
    },
    async readRun({ params }, { request }) {
      const viewer = await viewerOf(requestAuth, request, params.cluster)
      const run = await runs.read(viewer, Number(params.run))
      await noteShownByRun(viewer, run, store, unixSeconds(clock))
      return run
    },
    checkCreatedGuest: async ({ params }, { request }) => {
      const actor = await actorOf(requestAuth, request, params.cluster)
      const run = await runs.read(actor, Number(params.run))
      return checkGuestAccess(actor, run, Number(params.vmid), { webClient, now: unixSeconds(clock) })
    },
    decideRun: async ({ params, body }, { request }) => {
      const actor = await actorOf(requestAuth, request, params.cluster)
      await runs.decide(actor, Number(params.run), body.what)
      await auditor(`run-decided-${body.what}`, actor, `R-${params.run}`, { cluster: params.cluster })
      return { ok: true }
    },
    signInForRun: async ({ params, body }, { request }) => {
      const actor = signedInActor(requestAuth, request, params.cluster)
      const { user } = actor
      const id = Number(params.run)
      const { record, plan } = await runs.find(actor, id)
      if (!decisionsFor(record, actor).signInAsRoot)
        throw new AppError('run-decision-late', 'This run is not waiting for a sign-in as root@pam.')
      roots.put(rootRunId(record), user, await signInAsRoot(actor, body, `R-${id}`))
      executor.go(record, plan)
      // Other steps of the same run may wait for the same sign-in.
      executor.wake()
      return { ok: true }
    },
    listSavePoints: async ({ params }, { request }) =>
      listSavePoints({ actor: await actorOf(requestAuth, request, params.cluster), store }),
    changeFreeze: async ({ params, body }, { request }) => {
      const { address } = requestAuth.requireSettings(request, params.cluster)
      // A user may have a different name in each cluster.
      const { cluster, user } = requestAuth.ticket(request, params.cluster)
      const now = unixSeconds(clock)
      if (body.frozen && body.until !== undefined && body.until !== null && body.until <= now)
        throw new AppError('bad-input', 'The end of the pause must be in the future.', {
          reason: { key: 'end-in-past' },
          fields: { until: 'past' },
        })
      const freeze = body.frozen ? { by: user, at: now, until: body.until ?? null, reason: body.reason ?? '' } : null
      await cluster.changeFreeze(freeze)
      await auditor(body.frozen ? 'freeze' : 'thaw', { user, address }, body.reason ?? '', {
        cluster: params.cluster,
        at: now,
      })
      if (!body.frozen) wake()
      return { ok: true }
    },
  }
}
