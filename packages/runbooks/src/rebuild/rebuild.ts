import type { RebuildStage } from '@steward/contracts'
import { membershipLock } from '../cluster/create.ts'
import { joiningNodeTarget } from '../cluster/join-input.ts'
import { defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { WithOptional } from '../stored-readings.ts'
import type { OutputLookup } from '../text.ts'
import { pauseHaSteps, replicaCheck, resumeHaSteps } from './guests/cluster.ts'
import { configSteps } from './guests/config-steps.ts'
import { holdHaSteps, releaseHaSteps } from './guests/ha-holds.ts'
import { returns } from './guests/read.ts'
import { newerGuestsStep, restoreSteps, survivorSteps } from './guests/restore-steps.ts'
import { holdSteps, startSteps } from './guests/start-steps.ts'
import { RebuildInput } from './input.ts'
import { networkSteps } from './network/steps.ts'
import { readRebuild, type Readings, type Work } from './read.ts'
import { joinInputOf, rejoinChecks, rejoinSteps } from './rejoin.ts'
import { accessSteps } from './settings/access.ts'
import { firewallSteps } from './settings/firewall-steps.ts'
import { listStep } from './settings/lists.ts'
import { mappingSteps, systemSteps } from './settings/system.ts'
import { storageSteps } from './storages/steps.ts'

function stepsOf(input: RebuildInput, { work, rejoin, saved }: Readings, known: OutputLookup): Step[] {
  if (!work || !saved) return []
  const { node } = input
  const { guests, storages } = work
  const join = rejoin && input.join ? joinInputOf(input.join) : null
  const stages: Record<RebuildStage, Step[]> = {
    network: networkSteps(node, work.network, join && joiningNodeTarget(join)),
    cluster: [
      ...pauseHaSteps(node, work.ha),
      ...holdHaSteps(work.haHolds),
      ...work.jobs.pauses.map((change) => listStep(change, 'rebuild.step-pause')),
      ...(join && rejoin ? [...rejoinSteps(node, join, rejoin, known), ...holdSteps(node, guests)] : []),
    ],
    system: systemSteps(node, work.system),
    storages: [
      ...storageSteps(input, storages, work.mounts),
      ...mappingSteps(work.system),
      ...(join ? [] : [newerGuestsStep({ node, storages }, guests, saved.savedAt)]),
    ],
    guests: [
      ...configSteps({ node, storages }, guests, saved.savedAt),
      ...guests.flatMap((guest) => survivorSteps({ node, storages }, guest)),
    ],
    backups: guests.flatMap((guest) => restoreSteps({ node, storages }, guest, guests)),
    users: accessSteps(work.access),
    jobs: work.jobs.added.map((change) => ({ ...listStep(change, 'rebuild.step-job'), branch: `job ${change.id}` })),
    firewall: firewallSteps(node, work.firewall),
    start: [...startSteps(node, guests), ...resumeHaSteps(work.ha), ...releaseHaSteps(node, work.haHolds)],
  }
  // An undo would remove restored guests, and with them the surviving volumes that they have been given.
  const undo = { notPossible: say('rebuild.no-undo') }
  return Object.entries(stages).flatMap(([stage, steps]) =>
    steps.map((step) => ({
      ...step,
      id: `${stage}-${step.id}`,
      ...(step.act && { undo }),
      ...(step.confirmation && {
        confirmation: { ...step.confirmation, since: `${stage}-${step.confirmation.since}` },
      }),
    })),
  )
}

/**
 * Each part plans the difference between the saved settings and the node, so a second run finishes the first. Each
 * guest is a branch, so that its failure does not stop the others.
 */
export const nodeRebuild = defineRunbook<RebuildInput, Readings>({
  id: 'node-rebuild',
  input: RebuildInput,
  traits: { isPrivate: true, changesMembership: true },
  changes: [
    'storage',
    'job',
    'replication',
    'user',
    'group',
    'role',
    'permission',
    'pool',
    'firewall-rule',
    'system',
    'ha',
    'ha-group',
  ],
  read: readRebuild,
  stored: {
    version: 2,
    upgrade: ({ work, ...old }: Omit<Readings, 'work'> & { work: WithOptional<Work, 'haHolds'> | null }) => ({
      ...old,
      work: work && { haHolds: [], ...work },
    }),
  },
  title: ({ node }) => say('rebuild.title', { node }),
  checks: ({ node, join }, { checks, rejoin, work }) =>
    listChecks(
      checks,
      join && rejoin && rejoinChecks(node, joinInputOf(join), rejoin),
      work?.replicas.map(replicaCheck),
    ),
  locks: (_, { work, rejoin }) => [
    ...(rejoin ? [membershipLock] : []),
    ...(work?.guests ?? []).filter(returns).map(({ vmid }) => ({ kind: 'guest' as const, id: String(vmid) })),
  ],
  steps: stepsOf,
  impact: (_, { work }) => ({
    ...noImpact,
    says: say(
      work?.guests.some(({ restore, replacesUnproven }) => restore && replacesUnproven)
        ? 'rebuild.impact-again'
        : 'rebuild.impact',
    ),
  }),
  confirm: ({ node }) => node,
  declaration: ({ node }) => say('rebuild.declare', { node }),
  permissions: [{ privilege: 'Sys.Modify', on: '/', beforeReading: true }],
  next(_, { work }) {
    const input = work?.jobs.paused
    return input && Object.values(input).flat().length > 0
      ? [{ runbook: 'jobs-resume', input, title: say('jobs-resume.title') }]
      : []
  },
})
