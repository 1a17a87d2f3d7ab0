import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { defineRunbook, listChecks, noImpact, inform, type Runbook } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { sayAbout, type Resource } from '../resource/define-resource.ts'
import type { EntryStepOptions } from '../resource/entry-step.ts'
import { changePermissions, changeStep } from '../resource/operations.ts'
import type { Review } from '../resource/review.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Json } from '../text.ts'
import { reviewAccess } from './guard/review.ts'
import { parsePermissionId, type AccessChange, type AccessConfig } from './model/config.ts'
import { readAccess } from './model/read.ts'
import { permissionResource } from './permission.ts'
import { roleResource } from './role.ts'
import { readManagedGroup, userResource } from './user.ts'

type Proposal = { changes: AccessChange[]; checks: Review['checks'] }
type Readings<Own> = Own &
  Proposal & { review: Review; quorate: boolean | null; managedGroups?: Record<string, string> }
type Book<Input, Own extends Record<string, Json>> = Runbook<Input, Readings<Own>, string>

type Definition<Input, Own extends Record<string, Json>> = Pick<
  Book<Input, Own>,
  'id' | 'input' | 'form' | 'traits' | 'subject' | 'title' | 'compare' | 'cleanUp' | 'isNeedless' | 'permissions'
> & {
  /** The changes of users, roles and permissions, in order. Grants come first, so that nobody is without any in between. */
  propose(input: Input, config: AccessConfig, pve: PveReader): Promise<Own & Proposal>
  stepOptions?(input: Input, change: AccessChange, readings: Readings<Own>): EntryStepOptions
}

const resourceOf = ({ kind }: AccessChange): Resource =>
  kind === 'user' ? userResource : kind === 'role' ? roleResource : permissionResource

function titleOf(change: AccessChange): TranslatableMessage {
  const { kind, id, from, to } = change
  if (kind === 'permission') return say(to ? 'access.grant' : 'access.withdraw', parsePermissionId(id))
  return sayAbout(resourceOf(change), from ? 'resource.edit' : 'resource.create', id)
}

async function readManagedGroups(changes: readonly AccessChange[], pve: PveReader): Promise<Record<string, string>> {
  const byUser: Record<string, string> = {}
  for (const { id } of changes.filter(({ kind }) => kind === 'user')) {
    const { managedGroup } = await readManagedGroup(id, pve)
    if (managedGroup) byUser[id] = managedGroup
  }
  return byUser
}

/** A runbook that changes several entries. The plan reviews them together, and each step again by itself. */
export function defineAccessRunbook<Input, Own extends Record<string, Json> = Record<never, never>>(
  definition: Definition<Input, Own>,
): Runbook {
  const entryReadings = ({ id, from }: AccessChange, { quorate, review, managedGroups }: Readings<Own>) => ({
    id,
    managedGroup: managedGroups?.[id],
    entry: from,
    quorate,
    review,
  })
  return defineRunbook<Input, Readings<Own>>({
    changes: ['user', 'group', 'role', 'permission', 'permissions'],
    compare: (_, { review }) => review.comparison,
    ...definition,
    async read(input, pve) {
      const [config, quorate] = await Promise.all([readAccess(pve), pve.cluster.quorate()])
      const proposal = await definition.propose(input, config, pve)
      const managedGroups = await readManagedGroups(proposal.changes, pve)
      return { ...proposal, quorate, managedGroups, review: await reviewAccess(proposal.changes, pve, config) }
    },
    checks(_, readings): RunCheck[] {
      const { checks, changes, review } = readings
      if (checks.some(({ level }) => level === 'block')) return checks
      return listChecks(
        quorateCheck(readings),
        checks,
        changes.length > 0 ? review.checks : inform('same', say('config.same')),
      )
    },
    steps: (input, readings) =>
      readings.changes.map((change) =>
        changeStep(resourceOf(change), change, entryReadings(change, readings), {
          id: `${change.kind} ${change.id}`,
          title: titleOf(change),
          ...definition.stepOptions?.(input, change, readings),
        }),
      ),
    impact: () => noImpact,
    confirm: (_, { review }) => review.confirm,
    permissions: [
      ...definition.permissions,
      (_, readings) =>
        readings.changes.flatMap((change) =>
          changePermissions(resourceOf(change), change, entryReadings(change, readings)),
        ),
    ],
  })
}
