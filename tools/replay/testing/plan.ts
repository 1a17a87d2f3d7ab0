import { createPveReader } from '../../../apps/bff/src/changes/runs/reader/pve-reader.ts'
import { createWebClient } from '../../../apps/bff/src/runtime/web-client.ts'
import { createUserAccess } from '../../../apps/bff/src/clusters/user-access.ts'
import { emptyRoundResults } from '../../../apps/bff/src/pve/readers/round-results.ts'
import { hasPrivilegeAt } from '../../../apps/bff/src/pve/permissions/visibility.ts'
import { findRunbook, makePlan, type BuiltPlan } from '../../../packages/runbooks/src/index.ts'
import type { PveApi } from '@steward/pve-client'
import { dataOf, recordingOf } from './recordings.ts'
import { replayApi, replayClock, auditPermissions, clusterViewOf, type StuckQuery } from './stuck.ts'
import type { ClusterObservation } from './world.ts'

/** The plan that Steward would have made at a recorded moment. */
export type RecordedPlan = BuiltPlan & {
  /** The checks in a short form for tests: "block lock", "ok owner" … */
  lines: string[]
  /** The checks that block the plan. */
  blockedBy: string[]
  /** The permissions that the user lacks. */
  missing: string[]
}

type Options = StuckQuery & { runbook: string; input: unknown; user?: string }
export type PlanOverrides = Partial<Options>

/** The permissions of PVE's administrator. */
export const administratorPermissions = {
  '/': {
    ...auditPermissions['/'],
    'Sys.Modify': 1,
    'Sys.Console': 1,
    'Sys.PowerMgmt': 1,
    'VM.PowerMgmt': 1,
    'VM.Allocate': 1,
    'VM.Snapshot': 1,
    'VM.Config.Disk': 1,
    'VM.Config.Options': 1,
  },
}

/** Makes a plan with Steward's own runbooks. Recordings answer its calls, so nothing is sent. */
export async function planFromRecording(look: ClusterObservation, wanted: Options): Promise<RecordedPlan> {
  const book = findRunbook(wanted.runbook)
  if (!book) throw new Error(`no runbook ${wanted.runbook}`)
  const clock = replayClock(look, wanted)
  const user = wanted.user ?? 'root@pam'
  const permissions = wanted.rights ?? administratorPermissions
  // A plan only reads, and the recordings answer all reads that it makes.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const api = replayApi(look, wanted, clock) as PveApi
  const clusterView = clusterViewOf(look, wanted)
  const recorded = createPveReader({
    user,
    clock,
    outside: createWebClient(),
    api: () => api,
    cluster: {
      userAccess: new Map([[user, createUserAccess(user, permissions, [], clock.now())]]),
    },
    clusterView: () => ({ ...clusterView, poller: { ...clusterView.poller, gathered: emptyRoundResults } }),
  })
  const planned = await makePlan(book, book.input.parse(wanted.input), recorded)
  return {
    ...planned,
    lines: planned.checks.map(({ id, level }) => `${level} ${id}`),
    blockedBy: planned.checks.flatMap(({ id, level }) => (level === 'block' ? [id] : [])),
    missing: planned.needs
      .filter(
        ({ path, privilege, or }) =>
          !hasPrivilegeAt(permissions, path, privilege) && (or === undefined || !hasPrivilegeAt(permissions, path, or)),
      )
      .map(({ path, privilege }) => `${path} ${privilege}`),
  }
}

export const version = { version: '9.2.11', release: '9.2', repoid: '14a22df35955d97d' }

/** The result of a recorded task. */
export const recordedTaskResult = (name: string) =>
  Object(dataOf('taskStatus', recordingOf(`${name}-taskstatus`)))['exitstatus']
export const configured = (values: Record<string, string>) => ({
  qemuConfig: { ...values, digest: 'd1' },
  qemuPending: pendingRowsOf({ ...values, digest: 'd1' }),
})
/** PVE lists all current values among the pending ones. */
export const pendingRowsOf = (config: unknown) => Object.entries(Object(config)).map(([key, value]) => ({ key, value }))
export const plannedActionsOf = (plan: Awaited<ReturnType<typeof planFromRecording>>) =>
  plan.steps.map((step) => [step.id, step.act])
