import type { TranslatableMessage } from '@steward/contracts'
import { advise, listChecks, ok } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import type { Resource } from '../../resource/define-resource.ts'
import { withReview, type Review } from '../../resource/review.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Step } from '../../step.ts'
import {
  hasHolder,
  noAccess,
  parsePermissionId,
  privilegesOfRole,
  reversed,
  withChanges,
  type AccessChange,
  type AccessConfig,
  type AccessKind,
} from '../model/config.ts'
import { relevantOn } from '../model/describe.ts'
import { describeDifference, differencesOf } from '../model/differences.ts'
import { pathsOf, privilegesOf } from '../model/evaluate.ts'
import { readAccess, readLockedUsers, readPrivileges, seesAllAccess } from '../model/read.ts'
import { checkDelegation } from './delegation.ts'
import { dependentChecks, lockOutChecks, pendingRemovalChecks, type GuardContext } from './lock-out.ts'
import { entryChecks } from './validate.ts'

const maxCompared = 8
/** Each of these leads to all others, or to a root shell. */
const administrative = new Set(['Permissions.Modify', 'User.Modify', 'Sys.Modify', 'Sys.Console'])

const administers = (privileges: Iterable<string>): boolean => [...privileges].some((name) => administrative.has(name))

/** Who becomes an administrator, also by being enabled again. Without all permissions in view, the role decides. */
function findPromoted({ differences, changes, after, isComplete }: GuardContext): { holder: string } | undefined {
  if (!isComplete)
    return changes
      .flatMap(({ kind, id, to }) => (kind === 'permission' && to ? parsePermissionId(id) : []))
      .find(({ role }) => administers(privilegesOfRole(after, role)))
  return differences.find(
    ({ holder, until, paths }) =>
      paths.some(({ gained }) => administers(gained)) ||
      (until.before === 0 &&
        until.after > 0 &&
        ['/', ...pathsOf(after, holder)].some((path) =>
          administers(relevantOn(path, privilegesOf(after, holder, path))),
        )),
  )
}

/** Works out what changes would mean for everybody. Every runbook that changes access goes through this. */
export async function reviewAccess(
  changes: readonly AccessChange[],
  pve: PveReader,
  config?: AccessConfig,
): Promise<Review> {
  const [before, locked, guests, dependents] = await Promise.all([
    config ?? readAccess(pve),
    readLockedUsers(pve),
    pve.access.guests(),
    pve.access.dependents(),
  ])
  const transition = { before, after: withChanges(before, changes), changes, guests, now: pve.now() }
  const isComplete = seesAllAccess(pve)
  const differences = isComplete ? differencesOf(transition) : []
  const context: GuardContext = { ...transition, differences, locked, isComplete, actor: pve.user }
  const shown = differences.slice(0, maxCompared)
  const onlyGrants = changes.every(
    ({ kind, id, from, to }) => kind !== 'pool-member' && !from && to && parsePermissionId(id).role !== noAccess,
  )
  const losing = differences.flatMap(({ holder, paths }) => (paths.some(({ lost }) => lost.length > 0) ? holder : []))
  const promoted = findPromoted(context)
  const blinded = dependents.find(
    (dependent) => dependent.kind === 'reader' && dependentChecks(context, [dependent]).length > 0,
  )
  const more = differences.length - shown.length
  return {
    checks: listChecks(
      changes.flatMap((change) => entryChecks(change, context)),
      lockOutChecks(context),
      ...(await Promise.all(changes.map((change) => checkDelegation(change, context.after, pve)))),
      dependentChecks(context, dependents),
      pendingRemovalChecks(changes, dependents),
      onlyGrants && losing.length > 0 && advise('replaces', say('access.replaces', { names: listNames(losing) })),
      promoted && advise('promotes', say('access.promotes', { id: promoted.holder })),
      !isComplete && advise('others', say('access.no-preview')),
      more > 0 && advise('others', say('access.more', { total: more })),
      isComplete && more === 0 && ok('others', say(shown.length > 0 ? 'access.nobody-else' : 'access.nobody')),
    ),
    comparison: shown.map((difference) => describeDifference(difference, transition)),
    // A link can open a plan, so one click must not make an administrator, or stop Steward's readings.
    confirm: (promoted ?? blinded)?.holder ?? null,
    probes: shown.flatMap(({ holder, paths }) =>
      paths.slice(0, 2).map(({ path }) => `${holder} ${path.replace('/*', '')}`),
    ),
  }
}

/** Compares the privileges that Steward works out with PVE's own answer. */
async function verifyAccess({ probes }: Review, pve: PveReader): Promise<TranslatableMessage | null> {
  if (probes.length === 0) return null
  const config = await readAccess(pve)
  for (const { holder, path } of probes.map(parsePermissionId)) {
    if (!hasHolder(config, holder)) continue
    const [expected, actual] = [privilegesOf(config, holder, path), await readPrivileges(holder, path, pve)]
    const differing = [...expected, ...actual].filter((name) => expected.has(name) !== actual.has(name))
    if (differing.length > 0) return say('access.differs', { holder, path, names: listNames(differing) })
  }
  return null
}

export const reviewerFor = (kind: AccessKind): NonNullable<Resource['reviewer']> => ({
  review: (change, pve) => reviewAccess([{ ...change, kind }], pve),
  verify: verifyAccess,
})

/** For a step that changes access without being an entry's own. */
export const withAccessGuard = (step: Step, changes: readonly AccessChange[], confirmed: Review | undefined): Step =>
  withReview(step, confirmed, {
    review: (pve) => reviewAccess(changes, pve),
    reviewUndo: (pve) => reviewAccess(changes.map(reversed), pve),
    verify: verifyAccess,
  })
