import { createHash } from 'node:crypto'
import PQueue from 'p-queue'
import type { RunLock, RunPlan } from '@steward/contracts'
import {
  alwaysManual,
  batchRunbookId,
  block,
  withWaysOut,
  checkOutages,
  findRunbook,
  outagesOf,
  makePlan,
  planFromReadings,
  say,
  type Json,
  type Permission,
  type ChildRun,
  type BuiltPlan,
  type Runbook,
  type RunRecord,
  type ShellModeOf,
} from '@steward/runbooks'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { RunCheckpoint } from '../../../data/store/tables/stored-run.ts'
import { AppError } from '../../../runtime/app-error.ts'
import { isGuestHidden, mayUseSsh, mayUseSshOn, ownerOf, toRunActor, type Actor } from '../../../users/access/actor.ts'
import { canStart, smallBatchSize, planBatch } from '../batch/plan-batch.ts'
import { createSharedGuests, type SharedGuests } from '../reader/guest/shared-guests.ts'
import { findMissingPermissions } from './missing-permissions.ts'
import { withOverrideOffer, assertMayOverride, withOverrideKeys } from './override.ts'
import { parseInput } from './parse-input.ts'
import { presetsFor } from './presets.ts'
import { createPlanReader, type PlanReaderDeps } from './plan-reader.ts'
import { planUnread } from './unread.ts'
import { withOptionalConfirm } from './start-conditions.ts'
import { createShownReferences } from './shown-references.ts'
import { asSequence } from '../batch/sequence.ts'
import { createReadCache, type ReadCache } from '../reader/read-cache.ts'
import { ownPlanning, type OwnPlanningDeps } from './own-planning.ts'

/**
 * `override`: keys of the blocks that the user overrides. `keepsBusy`: a batch includes the guests that are locked or
 * being changed, and waits for each.
 */
export type PlanRequest = {
  runbook: string
  input: unknown
  override?: readonly string[] | undefined
  keepsBusy?: boolean
  /** A batch names the guests of an offline node as blocked. A schedule gets the error, and waits for the node. */
  skipsOffline?: boolean | undefined
  /** A client's omitted fields get their form's presets. Stored inputs and a wizard's child runs stay as they are. */
  withPresets?: boolean | undefined
  /** The user has seen this plan, and now starts it. */
  isConfirmation?: boolean
  /** Shares this plan's replies with another one. */
  cache?: ReadCache | undefined
}
export type PreparedChild = Pick<PreparedPlan, 'plan' | 'input' | 'readings'>
/** A plan with the data that is stored when it is started. */
export type PreparedPlan = {
  plan: RunPlan
  input: Json
  readings: Json
  locks: readonly RunLock[]
  /** For a batch: the plans of its child runs, in order. */
  children?: readonly PreparedChild[]
  /** The user's name in the other clusters that the run uses. */
  elsewhere: Readonly<Record<string, string>>
  /** The token that runs the plan, if that is not the actor who has asked for it. */
  runAs?: Pick<RunRecord, 'user' | 'actor'>
  /** The moment before the first reading for the plan. */
  since: RunCheckpoint
}

/** Makes plans: reads, checks and lists, but never changes anything. */
export type Planner = (actor: Actor, wanted: PlanRequest, shared?: SharedGuests) => Promise<PreparedPlan>

type Deps = PlanReaderDeps & OwnPlanningDeps

type PlanOptions = Pick<PlanRequest, 'skipsOffline'> & {
  shared?: SharedGuests | undefined
  hasSiblings?: boolean
  assumes?: ChildRun['assumes']
}
type ChildOptions = Pick<PlanRequest, 'override' | 'skipsOffline' | 'withPresets'> & {
  siblings: readonly string[]
  shared: SharedGuests
}

/** As many as a user may have calls in flight. */
const childPlansAtOnce = 4

export function createPlanner(deps: Deps): Planner {
  const { clock, store, secrets } = deps
  const referenceCacheOf = createShownReferences(clock)

  async function planOne(
    actor: Actor,
    {
      runbook,
      input,
      override: overrides = [],
      isConfirmation = false,
      withPresets,
      cache = createReadCache(clock),
    }: PlanRequest,
    { shared, skipsOffline, ...options }: PlanOptions,
  ): Promise<Omit<PreparedPlan, 'since'>> {
    const book = bookOf(runbook)
    const own = ownPlanning[book.id]
    const owner = ownerOfSecrets(actor)
    const reading = withPresets ? presetsFor(deps, actor, book, { input, shared, cache }) : Promise.resolve({})
    // A failed read is reported below, like one of the plan's own.
    const presets = await reading.catch(() => ({}))
    const parsed = await secrets.seal(
      owner,
      parseInput(book, own?.completeInput ? await own.completeInput(input, actor, deps) : input, presets),
    )
    await secrets.check(owner, parsed)
    if (own?.plan) {
      const { made, runner } = await own.plan({ actor, book, input: parsed, overrides }, deps)
      const plan = await finish(store, actor, book, { made, input: parsed })
      const runAs = runner && { user: runner.user, actor: toRunActor(runner) }
      return { plan, readings: made.readings, locks: made.locks, input: parsed, elsewhere: {}, ...(runAs && { runAs }) }
    }
    const referenceCache = referenceCacheOf(JSON.stringify(owner), isConfirmation)
    const { pve, reach, elsewhere } = await createPlanReader(deps, actor, parsed, { shared, referenceCache, cache })
    const { kind, id } = book.subject(parsed)
    // A hidden guest looks missing to the user.
    const find = () => Promise.resolve(null)
    const seen = kind === 'guest' && isGuestHidden(actor, id) ? { ...pve, guest: { ...pve.guest, find } } : pve
    const made = await reading
      .then(() =>
        makePlan(book, parsed, seen, {
          readWays: () => waysFor(deps, actor),
          overrides,
          ...options,
        }),
      )
      .catch((error: unknown) => planUnread(book, parsed, { error, pve: seen, skipsOffline }))
    const settled: Json = JSON.parse(JSON.stringify(made.settled))
    const plan = await finish(store, actor, book, { made, shared, input: settled })
    for (const { act } of plan.steps) if (act.kind === 'pve' && act.at && 'cluster' in act.at) await reach(act.at)
    const users = Object.fromEntries([...elsewhere].map(([id, there]) => [id, there.user]))
    return { plan, readings: made.readings, locks: made.locks, input: settled, elsewhere: users }
  }

  /** A child run whose objects do not exist yet is planned from a forecast. */
  async function planChild(
    actor: Actor,
    child: ChildRun,
    { siblings, shared, override, skipsOffline, withPresets }: ChildOptions,
  ): Promise<PreparedChild> {
    const book = bookOf(child.runbook)
    if (book.batch)
      throw new AppError('bad-input', 'A batch cannot be a child run of another batch.', {
        reason: { key: 'nested-run' },
      })
    if (child.forecast === undefined)
      return planOne(
        actor,
        { ...child, override, withPresets },
        { shared, skipsOffline, hasSiblings: siblings.length > 1, assumes: child.assumes },
      )
    const input = await secrets.seal(ownerOfSecrets(actor), parseInput(book, child.input))
    const plan = await finish(store, actor, book, {
      input,
      made: planFromReadings(book, input, child.forecast, { wayOf: await waysFor(deps, actor), siblings }),
      shared,
    })
    return { plan, input, readings: child.forecast }
  }

  async function planAll(
    actor: Actor,
    wanted: PlanRequest,
    shared: SharedGuests | undefined,
  ): Promise<Omit<PreparedPlan, 'since'>> {
    const book = bookOf(wanted.runbook)
    if (!book.batch) return planOne(actor, wanted, { shared })
    const own = await planOne(actor, wanted, {})
    if (own.plan.blocked) return own
    const { input, readings, locks, elsewhere } = own
    const { runs, atOnce, isSequence = false } = book.batch(input, readings)
    const all = createSharedGuests(() => actor.cluster.api(actor.auth), clock)
    // Small batches read each guest separately, because PVE's list can lag ten seconds behind a task.
    const together = runs.length > smallBatchSize && !isSequence ? all : { ...all, guest: null, isHandful: true }
    const names = runs.map(({ id }, at) => id ?? String(at))
    const queue = new PQueue({ concurrency: childPlansAtOnce })
    const options = {
      siblings: names,
      shared: together,
      override: wanted.override,
      skipsOffline: wanted.skipsOffline,
      withPresets: wanted.withPresets && book.id === batchRunbookId,
    }
    const children = await queue
      .addAll(runs.map((child) => async () => ({ child, ...(await planChild(actor, child, options)) })))
      .finally(() => queue.clear())
    // A wizard orders its child runs itself.
    const unordered = book.id === batchRunbookId ? children.filter(canStart) : []
    const outages = outagesOf(unordered)
    const reader = outages.length > 1 ? await createPlanReader(deps, actor, input, { shared: together }) : null
    const joint = reader ? await checkOutages(outages, reader.pve, { atOnce, overrides: wanted.override }) : []
    const whole = {
      ...own.plan,
      checks: [...own.plan.checks, ...joint, ...jointWarningsOf(unordered)],
      blocked: joint.some(({ level }) => level === 'block'),
    }
    const { plan, kept } = planBatch(
      { book, own: whole, input, readings, atOnce, keepsBusy: wanted.keepsBusy ?? false },
      children,
    )
    return {
      plan: withOverrideKeys(
        isSequence ? asSequence(plan, whole, children) : plan,
        whole.blocked ? [whole] : children.map((child) => child.plan),
      ),
      readings,
      children,
      elsewhere,
      input: kept,
      locks: book.id === batchRunbookId ? [plan.subject] : locks,
    }
  }

  return async (actor, wanted, shared) => {
    const since = await store.moment()
    if (wanted.override?.length) await assertMayOverride(actor)
    const made = await planAll(actor, wanted, shared)
    const plan = wanted.override?.length ? made.plan : withOptionalConfirm(made.plan, made.children)
    const checks = withWaysOut(bookOf(plan.runbook), plan)
    return { ...made, plan: withOverrideOffer({ ...plan, checks }, actor), since }
  }
}

type Making = { made: BuiltPlan; input: Json; shared?: SharedGuests | undefined }
/** Adds what currently keeps this user from starting the plan. */
async function finish(store: RunStore, actor: Actor, book: Runbook, { made, input, shared }: Making): Promise<RunPlan> {
  const { readings: _readings, needs, locks, identity, settled: _settled, ...shown } = made
  const missing = await missingIn(actor, needs, shared)
  // A user can enter root's password for one run, but a token only ever has its own permissions.
  const lacksRoot = shown.needsRoot && actor.kind === 'token'
  const rootCheck = block('token-needs-root', say('engine.token-needs-root'))
  return withOverrideKeys({
    ...shown,
    ...(lacksRoot && { checks: [...shown.checks, rootCheck] }),
    input,
    missing,
    needsRoot: shown.needsRoot && actor.user !== 'root@pam',
    blocked: shown.blocked || missing.length > 0 || lacksRoot,
    busyWith: await busyWith(store, actor.cluster.record.id, locks, book),
    hash: createHash('sha256').update(identity).digest('hex').slice(0, 32),
  })
}

const ownerOfSecrets = ({ cluster, user }: Actor) => ({ cluster: cluster.record.id, user })

const jointWarningsOf = (children: readonly Pick<PreparedPlan, 'plan' | 'readings'>[]) =>
  [...Map.groupBy(children, ({ plan }) => plan.runbook)].flatMap(
    ([runbook, same]) => bookOf(runbook).jointWarnings?.(same.map(({ readings }) => readings)) ?? [],
  )

async function waysFor({ channel }: Deps, actor: Actor): Promise<ShellModeOf> {
  const run = { user: actor.user, actor }
  if (!mayUseSsh(ownerOf(run))) return alwaysManual
  const proven = await channel.provenNodes(actor.cluster.record.id)
  return (node, command) => (proven.get(node)?.has(command) && mayUseSshOn(run, node) ? 'ssh' : 'hand')
}

function bookOf(id: string): Runbook {
  const book = findRunbook(id)
  if (!book)
    throw new AppError('bad-input', `There is no runbook called "${id}".`, {
      reason: { key: 'unknown-name', params: { name: id } },
    })
  return book
}

/** Checks each permission in the cluster where it is needed, with the user's own ticket there. */
async function missingIn(
  actor: Actor,
  needs: readonly Permission[],
  shared?: SharedGuests,
): Promise<RunPlan['missing']> {
  const places = Map.groupBy(needs, ({ cluster }) => cluster ?? null)
  const found = await Promise.all(
    [...places].map(async ([cluster, own]) => {
      if (cluster === null) return findMissingPermissions(actor, own, shared)
      const there = actor.elsewhere(cluster)
      return (await findMissingPermissions(there, own)).map((permission) => ({
        ...permission,
        on: there.cluster.record.name,
      }))
    }),
  )
  return found.flat()
}

async function busyWith(
  store: RunStore,
  cluster: string,
  locks: readonly RunLock[],
  book: Runbook,
): Promise<number | null> {
  const id = await store.busy(cluster, locks)
  const other = id === null ? null : await store.find(cluster, id)
  return other && book.replaces?.includes(other.record.runbook) ? null : id
}
