import { createHash } from 'node:crypto'
import type { GuestRow, RunCheck, ScheduleAction, SchedulePlan } from '@steward/contracts'
import { parseDisks } from '@steward/pve-format'
import { block, listChecks, ok, say, warn, withGeneralWaysOut } from '@steward/runbooks'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { refreshUserAccess } from '../../users/access/permission-refresher.ts'
import type { SshAccessService } from '../../channel/service.ts'
import type { UpdateRecords } from '../../updates/guests/records.ts'
import { missingTokenCheck, noReadingTokenCheck } from '../../backups/restore-tests/plan.ts'
import type { RestoreTestToken } from '../../backups/restore-tests/token.ts'
import { canSeeGuest, hasPrivilege, mayUseSsh, type Actor } from '../../users/access/actor.ts'
import type { Planner } from '../runs/plan/plans.ts'
import { assertValidRecurrence, timesBetween } from '../runs/schedule/recurrence.ts'
import type { AccessCheck } from './access.ts'
import { guestsOnNodes } from '../../updates/node-schedule.ts'
import { containersToConfirm, guestUpdateChecks, isGuestUpdateAction } from '../../updates/guests/schedule.ts'
import { joinNames, selectedGuests, stopsSteward, titleOf } from './guests.ts'
import { permissionsFor } from './permissions.ts'
import { nextStartChecks } from './power-checks.ts'
import { snapshotStorageChecks } from './storage-checks.ts'
import { planScheduleToken, type ScheduleRequest, type TokenSetUp } from './token.ts'
import { editedRoleChecks } from '../../tokens/own-tokens.ts'

export type PreparedSchedule = {
  plan: SchedulePlan
  setUp: TokenSetUp | null
  confirmedGuests: number[]
  sshNodes: readonly string[] | null
}

export type PlanDeps = {
  clock: Clock
  channel: Pick<SshAccessService, 'provenNodes'>
  testToken: RestoreTestToken
  checkAccess: AccessCheck
  updateRecords: UpdateRecords
  makePlan: Planner
}

const isBlock = ({ level }: RunCheck): boolean => level === 'block'

/** `* 3 * * *` is a common slip for `0 3 * * *`. */
function everyMinuteChecks(cron: string): RunCheck[] {
  const rest = /^\*(\s.+)/.exec(cron.trim())?.[1]
  return rest === undefined ? [] : [warn('minutes', say('schedule.every-minute', { suggestion: `0${rest}` }))]
}

/** Checks a schedule and works out its token. Sends no changes. */
export async function planSchedule(actor: Actor, request: ScheduleRequest, deps: PlanDeps): Promise<PreparedSchedule> {
  const { action, recurrence } = request
  const { cluster, user } = actor
  assertValidRecurrence(recurrence)
  await refreshUserAccess(cluster, user, cluster.api(actor.auth), deps.clock)
  const viewer = { ...actor, clusterView: cluster.clusterView(user) ?? actor.clusterView }
  const times = timesBetween(recurrence, { after: unixSeconds(deps.clock), limit: 5 })
  const checks = listChecks(
    times.length === 0 && block('times', say('schedule.never')),
    everyMinuteChecks(recurrence.cron),
    !cluster.sharedPoller() && noReadingTokenCheck,
    permissionChecks(viewer, action),
  )
  if (!checks.some(isBlock)) checks.push(...(await actionChecks(viewer, action, deps)))
  const { confirmedGuests, sshNodes } = sshScopeOf(viewer, action)
  const hasOwnToken = action.kind !== 'restore-test' && !checks.some(isBlock)
  const setUp = hasOwnToken ? await planScheduleToken(viewer, { ...request, confirmedGuests }, deps.checkAccess) : null
  checks.push(...editedRoleChecks(setUp?.editedRole))
  if (setUp && setUp.plan.adminCommands.length > 0) checks.push(warn('admin', say('schedule.needs-admin')))
  const token = setUp?.plan ?? null
  const hash = createHash('sha256')
    .update(JSON.stringify([action, recurrence, token, confirmedGuests]))
    .digest('hex')
  const plan = {
    title: titleOf(action, viewer),
    times,
    checks: withGeneralWaysOut(checks),
    token,
    blocked: checks.some(isBlock),
    hash: hash.slice(0, 32),
  }
  return { plan, setUp, confirmedGuests, sshNodes }
}

/** The guests and nodes for which root@pam allows SSH access by saving the schedule. */
function sshScopeOf(actor: Actor, action: ScheduleAction): Pick<PreparedSchedule, 'confirmedGuests' | 'sshNodes'> {
  if (action.kind === 'node-updates')
    return { confirmedGuests: guestsOnNodes(actor, action.nodes).map(({ vmid }) => vmid), sshNodes: action.nodes }
  const confirmedGuests = isGuestUpdateAction(action) ? containersToConfirm(actor, action).map(({ vmid }) => vmid) : []
  // A container may be on any node by the time of its update.
  return { confirmedGuests, sshNodes: confirmedGuests.length > 0 ? actor.cluster.members() : null }
}

/** Nobody can schedule what they may not do by hand. */
export function permissionChecks(actor: Actor, action: ScheduleAction): RunCheck[] {
  if (action.kind === 'node-updates' && !mayUseSsh(actor.user)) return [block('root', say('schedule.root-only'))]
  const missing = permissionsFor(action).find((need) => !hasPrivilege(actor, need))
  return missing
    ? [block('permission', say('schedule.missing', { privilege: missing.privilege, path: missing.path }))]
    : []
}

async function actionChecks(actor: Actor, action: ScheduleAction, deps: PlanDeps): Promise<RunCheck[]> {
  if (action.kind === 'node-updates') return nodeUpdateChecks(actor, action.nodes, deps)
  const { guests: selector } = action
  const unknown = 'vmids' in selector ? selector.vmids.find((vmid) => !canSeeGuest(actor, String(vmid))) : undefined
  if (unknown !== undefined) return [block('guests', say('schedule.guest-unknown', { vmid: unknown }))]
  const selected = selectedGuests(actor, selector, Infinity)
  if ('pool' in selector && selected.length === 0) {
    const pools = (await actor.cluster.api(actor.auth).call('pools', {})).data
    if (!pools.some(({ poolid }) => poolid === selector.pool))
      return [block('guests', say('schedule.pool-unknown', { pool: selector.pool }))]
  }
  const own = selected.find((guest) => stopsSteward(action, guest))
  const guests = selected.filter((guest) => guest !== own)
  const isTestReady = async () => (await deps.testToken.actorFor(actor)) !== null
  return listChecks(
    guests.length > 0
      ? ok('guests', say('schedule.matches', { count: guests.length, names: joinNames(guests) }))
      : ('vmids' in selector ? block : warn)('guests', say('schedule.no-guests')),
    own && warn('own-guest', say('schedule.own-guest', { name: own.name ?? own.id })),
    'tag' in selector && ok('tag', say('schedule.by-tag')),
    (action.kind === 'start' || action.kind === 'reboot') && (await nextStartChecks(actor, guests, deps.makePlan)),
    action.kind === 'snapshot' && (await snapshotChecks(actor, guests)),
    (action.kind === 'snapshot' || action.kind === 'guest-updates' || action.kind === 'application-updates') &&
      (await snapshotStorageChecks(actor, guests, deps.makePlan)),
    isGuestUpdateAction(action) && guestUpdateChecks(actor, { action, guests }, deps.updateRecords),
    action.kind === 'restore-test' &&
      ((await isTestReady()) ? ok('in-turn', say('schedule.in-turn')) : missingTokenCheck),
  )
}

/** Asking PVE takes a request for each guest. */
const maxQueried = 30

async function snapshotChecks({ cluster, auth, clusterView: { poller } }: Actor, guests: readonly GuestRow[]) {
  const unable: GuestRow[] = []
  for (const guest of guests.filter(({ state }) => state !== 'unknown').slice(0, maxQueried)) {
    const { kind, node, vmid } = guest
    const call = kind === 'qemu' ? 'qemuFeature' : 'lxcFeature'
    const reply = await cluster
      .api(auth)
      .call(call, { node, vmid, feature: 'snapshot' })
      .catch(() => null)
    if (reply?.data.hasFeature === 0) unable.push(guest)
  }
  const zfs = [...poller.clusterState().storages.values()].flatMap(({ kind, storage }) =>
    kind === 'zfspool' ? storage : [],
  )
  const isOnZfs = ({ id }: GuestRow) =>
    parseDisks(poller.gathered().inputs.guestConfigs.read.get(id)?.value.values ?? {}).some(({ storage }) =>
      zfs.includes(storage ?? ''),
    )
  const says = say('schedule.no-snapshots', { names: joinNames(unable) })
  return listChecks(
    unable.length > 0 && (unable.length === guests.length ? block : warn)('snapshots', says),
    ok('retention', say('schedule.retention')),
    guests.some(isOnZfs) && warn('zfs', say('schedule.zfs')),
  )
}

async function nodeUpdateChecks(actor: Actor, nodes: readonly string[], { channel }: PlanDeps): Promise<RunCheck[]> {
  const unknown = nodes.find((node) => !actor.cluster.members().includes(node))
  if (unknown !== undefined) return [block('nodes', say('schedule.node-unknown', { node: unknown }))]
  const proven = await channel.provenNodes(actor.cluster.record.id)
  const withoutSsh = nodes.filter((node) => !proven.get(node)?.has('packages-upgrade'))
  const guests = guestsOnNodes(actor, nodes)
  return listChecks(
    withoutSsh.length > 0 && block('ssh', say('schedule.no-ssh', { names: withoutSsh.join(', ') })),
    warn('guests', say('schedule.confirms-guests', { count: guests.length, names: joinNames(guests, 200) })),
  )
}
