import { createHash } from 'node:crypto'
import type { UpsPlan, UpsProbe, UpsSettings } from '@steward/contracts'
import PQueue from 'p-queue'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { AutomaticShutdown, StoredUps } from '../../data/store/tables/ups.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { isAdmin, type Actor } from '../../users/access/actor.ts'
import type { ActorTokens } from '../../changes/runs/actor-tokens.ts'
import { changeFor, checkNow, refusal, type UpsAction } from './actions.ts'
import { estimateOf, type AutomaticRuns } from './automatic-runs.ts'
import type { UpsMonitor } from './monitor.ts'
import { formatNutAddress, parseNutAddress, probeNutServer } from './nut-client.ts'
import { emptyHistory } from './power-policy.ts'
import { missingPrivileges, planShutdownToken } from './token.ts'
import { assertCreated, createToken, editedRoleChecks, removeToken, toAuditCalls } from '../../tokens/own-tokens.ts'

type Device = { address: string; name?: string | undefined }

/** The UPS as users manage it. */
export type UpsService = {
  read(actor: Actor): UpsSettings
  probe(device: Device): Promise<UpsProbe>
  plan(actor: Actor): Promise<UpsPlan>
  /** `automatic` without a hash only changes the time of one that was confirmed before. */
  save(
    actor: Actor,
    wanted: Device & { automatic: { waitSec: number; hash?: string | undefined } | null },
  ): Promise<void>
  remove(actor: Actor): Promise<void>
  act(actor: Actor, action: UpsAction): Promise<void>
  /** Checks the token now, and returns its ID if PVE refuses it. */
  refusedToken(cluster: Cluster): Promise<string | null>
}

type Deps = {
  clock: Clock
  monitor: UpsMonitor
  runs: AutomaticRuns
  tokens: ActorTokens
  auditSettings: SettingsAuditor
}

function assertNoneMissing([missing]: UpsPlan['missing']): void {
  if (!missing) return
  const { privilege, path } = missing
  throw new AppError(
    'forbidden',
    `The automatic shutdown has ${privilege} on ${path}, so changing it needs that too.`,
    {
      reason: { key: 'ups-privilege', params: { privilege, path } },
    },
  )
}

async function dropToken({ cluster, auth }: Actor, token: string, tokens: ActorTokens) {
  await tokens.remove({ cluster: cluster.record.id, user: token })
  return (await removeToken({ kind: 'ups', token }, cluster.api(auth))).results
}

export function createUpsService({ clock, monitor, runs, tokens, auditSettings }: Deps): UpsService {
  /** A second press must not replace the token that the first is creating. */
  const saves = new PQueue({ concurrency: 1 })
  const storedFor = ({ cluster }: Actor) => monitor.stored(cluster.record.id)
  const lacking = (actor: Actor) => {
    const automatic = storedFor(actor)?.automatic
    return automatic ? missingPrivileges(actor, automatic.grants) : []
  }
  function assertIdle({ cluster }: Actor) {
    const run = runs.current(cluster.record.id)
    if (run?.isAutomatic) throw new AppError('run-busy', `R-${run.id} is using the token. Wait for it, or cancel it.`)
  }
  const audit = (action: string, actor: Actor, detail: string, calls?: ReturnType<typeof toAuditCalls>) =>
    auditSettings(action, actor, detail, { cluster: actor.cluster.record.id, ...(calls && { calls }) })

  async function prepare(actor: Actor) {
    const suffix = createHash('sha256')
      .update(`${actor.cluster.record.createdAt} ${storedFor(actor)?.automatic?.token}`)
      .digest('hex')
    const token = await planShutdownToken(actor, suffix.slice(0, 6))
    const { shutdown = null, checks } = await runs.plan(actor)
    const plan: UpsPlan = {
      shutdown,
      checks: [...editedRoleChecks(token.editedRole), ...checks],
      missing: token.missing,
      token: token.plan,
      // The guests are left out: the shutdown covers whatever runs at its time.
      hash: createHash('sha256').update(JSON.stringify(token.plan)).digest('hex').slice(0, 32),
    }
    return { plan, token }
  }

  async function confirm(actor: Actor, waitSec: number, hash: string) {
    const { plan, token: setUp } = await prepare(actor)
    assertNoneMissing(plan.missing)
    if (!plan.shutdown || plan.checks.some(({ level }) => level === 'block'))
      throw new AppError('run-blocked', 'The plan of the automatic shutdown is blocked.')
    if (plan.hash !== hash) throw new AppError('run-plan-changed', 'Something has changed. Review the plan again.')
    const identity = { token: plan.token.token, grants: setUp.grants }
    const { token, ...created } = await createToken(setUp, actor.cluster.api(actor.auth))
    assertCreated(created)
    if (token !== null) await tokens.save({ cluster: actor.cluster.record.id, user: identity.token, token })
    const automatic: AutomaticShutdown = {
      ...identity,
      waitSec,
      owner: actor.user,
      estimate: estimateOf(plan.shutdown),
      checkedAt: 0,
      obstacle: null,
    }
    // The proof: the token itself makes the plan.
    const result = await runs.check(actor.cluster, automatic)
    return {
      automatic: { ...automatic, ...result, checkedAt: result ? unixSeconds(clock) : 0 },
      results: created.results,
    }
  }

  async function save(actor: Actor, wanted: Parameters<UpsService['save']>[1]) {
    const { cluster } = actor
    assertNoneMissing(lacking(actor))
    if (!cluster.sharedPoller()) throw refusal('ups-needs-token', 'A UPS needs an API token for reading the cluster.')
    const before = storedFor(actor)
    const { name: typedName, ...server } = parseNutAddress(wanted.address)
    const name = wanted.name ?? typedName
    const isSame = before?.host === server.host && before.port === server.port && (name ?? before.name) === before.name
    const probe = isSame ? null : await probeNutServer(server, name)
    if (probe && !probe.reading) throw refusal('ups-not-read', `The UPS could not be read: ${probe.failure}.`)
    const { waitSec = 0, hash } = wanted.automatic ?? {}
    if (!wanted.automatic || hash !== undefined) assertIdle(actor)
    if (wanted.automatic && hash === undefined && !before?.automatic)
      throw new AppError('bad-input', 'The automatic shutdown needs the hash of its plan.', {
        fields: { automatic: 'no hash' },
      })
    const confirmed = hash === undefined ? null : await confirm(actor, waitSec, hash)
    const automatic =
      confirmed?.automatic ?? (wanted.automatic && before?.automatic ? { ...before.automatic, waitSec } : null)
    await monitor.change(cluster.record.id, (current): StoredUps => {
      const reading = probe?.reading
      // An `FSD` from before is NUT's memory of an earlier outage.
      const forced = reading?.isForced ? { since: unixSeconds(clock), isHandled: true } : null
      const base =
        isSame && current
          ? current
          : { ...server, name: probe?.name ?? '', ip: null, history: { ...emptyHistory, forced }, rehearsal: null }
      const { history } = base
      return {
        ...base,
        automatic,
        history: confirmed && history.forced ? { ...history, forced: { ...history.forced, isHandled: true } } : history,
      }
    })
    const removed =
      before?.automatic && before.automatic.token !== automatic?.token
        ? await dropToken(actor, before.automatic.token, tokens)
        : []
    const detail = `${storedFor(actor)?.name}@${formatNutAddress(server)} ${automatic ? `after ${waitSec} s` : 'read only'}`
    await audit('ups-saved', actor, detail, toAuditCalls([...(confirmed?.results ?? []), ...removed]))
  }

  return {
    read(actor) {
      const stored = isAdmin(actor) ? storedFor(actor) : null
      return {
        address: stored && formatNutAddress(stored),
        name: stored?.name ?? null,
        token: stored?.automatic?.token ?? null,
        mayChange: isAdmin(actor) && lacking(actor).length === 0,
      }
    },
    probe({ address, name }) {
      const server = parseNutAddress(address)
      return probeNutServer(server, name ?? server.name)
    },
    plan: async (actor) => (await prepare(actor)).plan,
    save: (actor, wanted) => saves.add(() => save(actor, wanted)),
    remove: (actor) =>
      saves.add(async () => {
        assertNoneMissing(lacking(actor))
        assertIdle(actor)
        const before = storedFor(actor)
        if (!before) return
        await monitor.change(actor.cluster.record.id, () => null)
        const results = before.automatic ? await dropToken(actor, before.automatic.token, tokens) : []
        await audit('ups-removed', actor, `${before.name}@${formatNutAddress(before)}`, toAuditCalls(results))
      }),
    act: (actor, action) =>
      saves.add(async () => {
        assertNoneMissing(lacking(actor))
        const change = await changeFor(actor, action, { clock, monitor, runs })
        await monitor.change(actor.cluster.record.id, (stored) => stored && { ...stored, ...change(stored) })
        await audit('ups-action', actor, action)
      }),
    async refusedToken(cluster) {
      const automatic = monitor.stored(cluster.record.id)?.automatic
      const obstacle = automatic && (await checkNow(cluster, automatic, { clock, monitor, runs }))
      return obstacle?.reason === 'token' ? obstacle.detail : null
    },
  }
}
