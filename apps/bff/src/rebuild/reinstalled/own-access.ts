import type { BrokenAccess, CallResult, OwnAccess } from '@steward/contracts'
import { readPath } from '@steward/pve-client'
import { savedReplyKey } from '@steward/pve-format'
import PQueue from 'p-queue'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { errorMessageOf, toAppError } from '../../runtime/app-error.ts'
import type { Actor } from '../../users/access/actor.ts'
import type { BoardService } from '../../boards/service.ts'
import type { SshAccessService } from '../../channel/service.ts'
import type { Runs } from '../../wiring/run-services.ts'
import { titleOf } from '../../changes/schedules/guests.ts'
import { toAuditCalls } from '../../tokens/own-tokens.ts'
import { splitTokenId } from '../../tokens/steps.ts'

export type OwnAccessDeps = {
  runs: Runs
  boards: BoardService
  channel: SshAccessService
  ownData: Pick<OwnDataServices, 'read'>
  auditSettings: SettingsAuditor
}

/** Steward's own tokens and connections, which a new installation of PVE does not know. */
export type OwnAccessService = Record<
  'read' | 'renew' | 'resumeSchedules',
  (admin: Actor, node: string) => Promise<OwnAccess>
>

type Renewal = { ok: boolean; results: readonly CallResult[] }
type Item = Pick<BrokenAccess, 'name'> &
  Partial<Pick<BrokenAccess, 'title' | 'reason' | 'error'>> & { renew?: () => Promise<Renewal> }
type Finder = (deps: OwnAccessDeps, admin: Actor, node: string) => Promise<Item[]>

const isRestoreTest = ({ recurring }: RecurringSchedule): boolean => recurring.definition.action.kind === 'restore-test'
const scheduleTitle = ({ recurring }: RecurringSchedule, admin: Actor) =>
  titleOf(recurring.definition.action, admin, recurring)

async function audited(
  auditSettings: SettingsAuditor,
  admin: Actor,
  token: string,
  renewal: Renewal,
): Promise<Renewal> {
  const calls = toAuditCalls(renewal.results)
  await auditSettings('token-renewed', admin, token, {
    cluster: admin.cluster.record.id,
    calls,
    outcome: renewal.ok ? 'done' : 'failed',
  })
  return renewal
}

const readingToken: Finder = async (_, { cluster }) => {
  const { state, tokenId } = cluster.connection()
  return state.state === 'token-refused' ? [{ name: tokenId ?? '' }] : []
}

/** Steward drops a token when the new certificate is confirmed, so only the former users show that there was one. */
async function hadToken({ cluster }: Actor, node: string, token: string): Promise<boolean> {
  const former = await cluster.installations.toRebuild(node, true)
  const users = former?.replies[savedReplyKey('/access/users', { full: true })]
  return JSON.stringify(users ?? []).includes(splitTokenId(token).tokenid)
}

const restoreTestToken: Finder = async ({ runs: { testToken, reinstalledSchedules }, auditSettings }, admin, node) => {
  const name = await testToken.idOf()
  const wasUsed = (await hadToken(admin, node, name)) || reinstalledSchedules.of(admin.cluster).some(isRestoreTest)
  if (!wasUsed || (await testToken.actorFor(admin))) return []
  return [{ name, renew: async () => audited(auditSettings, admin, name, await testToken.create(admin)) }]
}

const backupListToken: Finder = async ({ runs: { backupToken }, auditSettings }, admin, node) => {
  const name = backupToken.id
  if (backupToken.authIn(admin.cluster.record.id) || !(await hadToken(admin, node, name))) return []
  return [{ name, renew: async () => audited(auditSettings, admin, name, await backupToken.create(admin)) }]
}

const scheduleTokens: Finder = async ({ runs: { reinstalledSchedules: schedules }, auditSettings }, admin) => {
  const items: Item[] = []
  for (const schedule of schedules.of(admin.cluster)) {
    const access = await schedules.checkAccess(schedule, admin.cluster)
    if ('actor' in access) continue
    const item = { name: schedule.user, title: scheduleTitle(schedule, admin) }
    const renew = async () => audited(auditSettings, admin, schedule.user, await schedules.renewToken(admin, schedule))
    if (access.lost.key !== 'schedule.token-refused') items.push({ ...item, reason: access.lost })
    else if (!isRestoreTest(schedule)) items.push({ ...item, renew })
  }
  return items
}

const boardTokens: Finder = async ({ boards }, admin) => {
  const { cluster, auth } = admin
  const items: Item[] = []
  for (const { id, name } of await boards.list()) {
    const access = (await boards.access(id)).find((entry) => entry.cluster === cluster.record.id)
    if (access?.identity && access.state !== 'ready')
      items.push({ name, renew: () => boards.makeAccess(id, { cluster, admin: cluster.api(auth) }, admin) })
  }
  return items
}

const upsToken: Finder = async ({ runs }, { cluster }) => {
  const name = await runs.ups.refusedToken(cluster)
  return name === null ? [] : [{ name }]
}

const notificationTarget: Finder = async ({ runs }, { cluster, auth }) => {
  const earlier = await runs.store.ofRunbooks(['pve-notifications'])
  if (!earlier.some((run) => run.cluster === cluster.record.id && run.state === 'succeeded')) return []
  const matchers = await readPath(cluster.api(auth), '/cluster/notifications/matchers')
  return matchers.some(({ target }) => target?.includes('steward')) ? [] : [{ name: 'steward' }]
}

const sshAccess: Finder = async ({ channel }, { cluster }, node) => {
  if ((await channel.publicKey()) === null) return []
  const access = (await channel.read(cluster)).nodes.find((entry) => entry.node === node)
  const known = cluster.installations.of(node)
  if (!access || access.state === 'off') return []
  const isTested = access.provenAt !== null && access.provenAt >= (known?.former ? known.since : 0)
  return isTested && access.state !== 'host-key-changed' ? [] : [{ name: node }]
}

const unpairedDevices: Finder = async ({ ownData }) =>
  ((await ownData.read()).rollback?.devices ?? []).map((name) => ({ name }))

const finders: readonly (readonly [BrokenAccess['kind'], Finder])[] = [
  ['reading', readingToken],
  ['restore-test', restoreTestToken],
  ['backups', backupListToken],
  ['schedule', scheduleTokens],
  ['board', boardTokens],
  ['ups', upsToken],
  ['notifications', notificationTarget],
  ['ssh', sshAccess],
  ['device', unpairedDevices],
]

function expectedMessage(error: unknown): string {
  if (!toAppError(error)) throw error
  return errorMessageOf(error)
}

const failureOf = ({ results }: Renewal): string | null =>
  results.find(({ outcome }) => outcome === 'failed')?.message ?? null

export function createOwnAccessService(deps: OwnAccessDeps): OwnAccessService {
  const { reinstalledSchedules, schedules } = deps.runs
  /** A second press must not replace the tokens that the first is creating. */
  const renewals = new PQueue({ concurrency: 1 })

  async function findBroken(admin: Actor, node: string): Promise<(Item & Pick<BrokenAccess, 'kind'>)[]> {
    const found = finders.map(async ([kind, find]) => {
      const items = await find(deps, admin, node).catch((error: unknown) => [
        { name: '?', error: expectedMessage(error) },
      ])
      return items.map((item) => ({ ...item, kind }))
    })
    return (await Promise.all(found)).flat()
  }

  const read = async (admin: Actor, node: string, errors = new Map<string, string | null>()): Promise<OwnAccess> => ({
    broken: (await findBroken(admin, node)).map(({ renew, ...item }) => ({
      title: null,
      reason: null,
      error: errors.get(`${item.kind} ${item.name}`) ?? null,
      isRenewable: renew !== undefined,
      ...item,
    })),
    paused: reinstalledSchedules
      .pausedFor(admin.cluster, node)
      .map((schedule) => ({ id: schedule.id, title: scheduleTitle(schedule, admin) })),
  })

  return {
    read,
    renew: (admin, node) =>
      renewals.add(async () => {
        const errors = new Map<string, string | null>()
        for (const { kind, name, renew } of await findBroken(admin, node))
          if (renew) errors.set(`${kind} ${name}`, await renew().then(failureOf, expectedMessage))
        return read(admin, node, errors)
      }),
    async resumeSchedules(admin, node) {
      // One that cannot act yet keeps its reason, and so stays in the list.
      for (const schedule of reinstalledSchedules.pausedFor(admin.cluster, node))
        if ('actor' in (await reinstalledSchedules.checkAccess(schedule, admin.cluster)))
          await schedules.setPaused(admin, schedule.id, false)
      return read(admin, node)
    },
  }
}
