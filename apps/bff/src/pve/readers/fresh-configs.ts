import type { GuestConfig, InputReading } from '@steward/diagnostics'
import { PveError, type PveApi } from '@steward/pve-client'
import type { ClusterState } from '@steward/cluster-state'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { RoundResults } from './round-results.ts'
import { configChangingTaskPattern, fetchGuestConfig, isIncompleteConfigLock } from './rounds/config-round.ts'
import type { RequestBudget } from './scheduler/budget.ts'
import { isNodeReadable } from './sources/node-views.ts'

/** The configurations of the existing guests, by VMID. */
export type GuestConfigs = ReadonlyMap<string, InputReading<GuestConfig>>

export type FreshConfigReader = {
  /**
   * The guests' configurations at this moment, for decisions that cannot be undone. `userApi` reads the containers that
   * PVE refuses to a read-only token (docs/dev/pve-behaviour.md §3.10).
   */
  read(userApi: () => PveApi): Promise<GuestConfigs>
  /** The VMIDs for which `read` has no configuration, or only one from before PVE began to refuse it. */
  unread(userApi: () => PveApi): Promise<string[]>
  /** Steward has just written to this guest. */
  noteWritten(vmid: string): void
}

type Deps = {
  api: PveApi
  clock: Clock
  budget: RequestBudget
  signal: AbortSignal
  clusterState: () => ClusterState
  gathered: RoundResults
}

/** How long a result is cached, so that one reading serves all checks of a plan. */
const lifeMs = 2000
/** This many guests are read whatever the budget says, because a user is waiting. */
const alwaysRead = 20
const maxChanged = 100
const atOnce = 6
/** The clocks of nodes differ a little. */
const skewSec = 10

type RequestOptions = { id: string; node: string; kind: 'qemu' | 'lxc' }
type Result = {
  guests: readonly RequestOptions[]
  configs: Map<string, InputReading<GuestConfig>>
  refused: Set<RequestOptions>
}

/** What one user has read serves all, so it must not hold the setting for which PVE refuses the others. */
const withoutEnv = ({ values: { env: _env, ...values }, pending }: GuestConfig): GuestConfig => ({
  values,
  pending: pending.filter(({ key }) => key !== 'env'),
})

async function readEach(guests: Iterable<RequestOptions>, read: (guest: RequestOptions) => Promise<void>) {
  const left = [...guests]
  const work = async () => {
    for (let next = left.shift(); next; next = left.shift()) await read(next)
  }
  await Promise.all(Array.from({ length: atOnce }, work))
}

/**
 * PVE has no call that returns all configurations, and reading them in turn takes minutes. New guests and those that
 * changed since their last reading come first, then those with the oldest reading, as far as the budget allows.
 */
export function createFreshConfigReader({
  api,
  clock,
  budget,
  signal,
  clusterState,
  gathered,
}: Deps): FreshConfigReader {
  const own = new Map<string, InputReading<GuestConfig>>()
  const written = new Set<string>()
  /**
   * The number of the request that each guest's configuration came from: a slow response must not replace that of a
   * later request.
   */
  const answered = new Map<string, number>()
  let questions = 0
  let held: { atMs: number; value: Promise<Result> } | null = null

  const lastOf = (id: string): InputReading<GuestConfig> | undefined => {
    const [swept, requestedAt] = [gathered.inputs.guestConfigs.read.get(id), own.get(id)]
    return swept && requestedAt ? (swept.readAt > requestedAt.readAt ? swept : requestedAt) : (swept ?? requestedAt)
  }

  async function readAll(): Promise<Result> {
    const guests = await listGuests()
    const changed = await changedAt()
    const isOld = ({ id }: RequestOptions) => {
      const last = lastOf(id)
      return !last || written.has(id) || (changed.get(id) ?? 0) >= last.readAt - skewSec
    }
    const readable = guests.filter(({ node }) => isNodeReadable(clusterState().nodes.get(node)))
    const byAge = readable.toSorted((a, b) => (lastOf(a.id)?.readAt ?? 0) - (lastOf(b.id)?.readAt ?? 0))
    const inTurn = [...byAge.filter(isOld), ...byAge.filter((guest) => !isOld(guest))]
    // A batch uses up the budget, and its guests are the ones that the next plan must know.
    const justChanged = Math.min(maxChanged, readable.filter((guest) => written.has(guest.id)).length)
    // Use half of the budget, leaving the rest for readings that become due meanwhile.
    const left = inTurn.slice(0, Math.max(alwaysRead, justChanged, Math.floor(budget.room(clock.monotonic()) / 2)))
    const refused = new Set<RequestOptions>()
    await readEach(left, async (guest) => {
      if ((await readOne(guest, api)) === 'refused' && guest.kind === 'lxc') refused.add(guest)
    })
    const there = new Set(guests.map(({ id }) => id))
    for (const id of own.keys()) if (!there.has(id)) own.delete(id)
    for (const id of answered.keys()) if (!there.has(id)) answered.delete(id)
    const configs = new Map(
      guests.flatMap(({ id }) => {
        const last = lastOf(id)
        return last ? [[id, last] as const] : []
      }),
    )
    return { guests, configs, refused }
  }

  /** If the list cannot be read, the last known guests are used. */
  async function listGuests(): Promise<RequestOptions[]> {
    const reply = await api.call('clusterResources', { type: 'vm' }, { signal }).catch(() => null)
    if (!reply) return [...clusterState().guests.values()].map(({ id, node, kind }) => ({ id, node, kind }))
    return reply.data.flatMap(({ vmid, node, type }) =>
      vmid !== undefined && node !== undefined && (type === 'qemu' || type === 'lxc')
        ? [{ id: String(vmid), node, kind: type }]
        : [],
    )
  }

  async function changedAt(): Promise<Map<string, number>> {
    const reply = await api.call('clusterTasks', {}, { signal }).catch(() => null)
    const ends = (reply?.data ?? []).filter(({ type }) => configChangingTaskPattern.test(type))
    return new Map(
      ends
        .toSorted((a, b) => (a.endtime ?? 0) - (b.endtime ?? 0))
        .map(({ id, endtime }) => [id ?? '', endtime ?? unixSeconds(clock)]),
    )
  }

  async function readOne({ id, node, kind }: RequestOptions, through: PveApi): Promise<'read' | 'refused' | 'failed'> {
    const readAt = unixSeconds(clock)
    const question = (questions += 1)
    written.delete(id)
    try {
      const place = { kind, node, vmid: Number(id) }
      const found = await fetchGuestConfig({ api: through, signal }, place, lastOf(id)?.value)
      const value = through === api ? found : withoutEnv(found)
      if ((answered.get(id) ?? 0) > question) return 'read'
      answered.set(id, question)
      own.set(id, { value, readAt, call: `GET /nodes/${node}/${kind}/${id}/pending` })
      if (isIncompleteConfigLock(value.values['lock'])) written.add(id)
      return 'read'
    } catch (error) {
      written.add(id)
      return error instanceof PveError && error.kind === 'forbidden' ? 'refused' : 'failed'
    }
  }

  async function readAs(userApi: () => PveApi): Promise<Result> {
    if (!held || clock.monotonic() - held.atMs > lifeMs) held = { atMs: clock.monotonic(), value: readAll() }
    const { guests, configs, refused } = await held.value
    await readEach(refused, async (guest) => {
      const reading = (await readOne(guest, userApi())) === 'read' && lastOf(guest.id)
      if (!reading) return
      configs.set(guest.id, reading)
      refused.delete(guest)
    })
    return { guests, configs, refused }
  }

  return {
    read: async (userApi) => (await readAs(userApi)).configs,
    async unread(userApi) {
      const { guests, configs, refused } = await readAs(userApi)
      return guests.filter((guest) => refused.has(guest) || !configs.has(guest.id)).map(({ id }) => id)
    },
    noteWritten(vmid) {
      written.add(vmid)
      held = null
    },
  }
}
