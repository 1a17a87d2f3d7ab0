import type { CallResult, UpdateTask, UpdateTasksReply } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { PveError } from '@steward/pve-client'
import { reachOf } from '@steward/verdicts'
import PQueue from 'p-queue'
import type { JsonSetting } from '../data/store/tables/settings.ts'
import type { SettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import type { Cluster } from '../clusters/cluster.ts'
import { emptyInternalInput } from '../health/problems/rule-inputs.ts'
import { AppError } from '../runtime/app-error.ts'
import type { Clock } from '../runtime/clock.ts'
import type { OnClusterRemoved } from '../runtime/cluster-removal.ts'
import { hasPrivilege, type Actor } from '../users/access/actor.ts'
import type { SshSetupService } from '../channel/setup/service.ts'
import type { Runs } from '../wiring/run-services.ts'
import { createStableInputs } from '../changes/runs/stable-inputs.ts'
import { privilegesOfRole } from '../tokens/kinds.ts'
import { sendSteps, toAuditCalls } from '../tokens/own-tokens.ts'
import { extendRoleStep, type AccountStep } from '../tokens/steps.ts'

type Input = InternalRuleInput['unfinishedSetup']

/**
 * What an update of Steward leaves for its owner. It compares what exists with what this release would set up, so
 * skipped releases and restored backups need no bookkeeping.
 */
export type UpdateTaskService = {
  check(cluster: Cluster): Promise<void>
  ruleInput(cluster: string): Input
  read(admin: Actor): Promise<UpdateTasksReply>
  /** Sends the calls, and reads the tasks again. The script on the nodes is updated in a terminal. */
  finish(admin: Actor): Promise<UpdateTasksReply>
}

type Deps = {
  clock: Clock
  /** By cluster. Without it, a restart would announce the problems as resolved until the first check. */
  lastResults: JsonSetting<Record<string, Input['value']>>
  onClusterRemoved: OnClusterRemoved
  runs: Pick<Runs, 'testToken' | 'scheduleUpgradeSteps'>
  sshSetup: Pick<SshSetupService, 'unfinished'>
  auditSettings: SettingsAuditor
  needsBackupPassword: (cluster: Cluster) => boolean
}
type Task = UpdateTask & { steps: readonly AccountStep[] }

/** Tokens are checked in PVE, and rarely change except through Steward. */
const recheckMs = { incomplete: 5 * 60_000, complete: 24 * 3_600_000 }

/** The permissions of a token that the user has brought are the user's choice. */
async function readerSteps(cluster: Cluster): Promise<AccountStep[]> {
  const api = cluster.reader()
  if (!api || !cluster.record.madeReader) return []
  const { data } = await api.call('accessPermissions', { path: '/' })
  const held = data['/'] ?? {}
  const missing = (privilegesOfRole('StewardReader') ?? []).filter((privilege) => !(privilege in held))
  // A token that has lost the role itself has a problem of its own.
  return missing.length > 0 && 'Sys.Audit' in held ? [extendRoleStep('StewardReader', missing)] : []
}

/** A revoked token has to be created again, and is then complete. */
function unlessRevoked(error: unknown): AccountStep[] {
  if (error instanceof PveError && error.kind === 'unauthorized') return []
  throw error
}

const mayGrant = (admin: Actor): boolean => hasPrivilege(admin, { path: '/', privilege: 'Permissions.Modify' })

export async function createUpdateTaskService(deps: Deps): Promise<UpdateTaskService> {
  const { clock, runs, sshSetup, auditSettings, needsBackupPassword } = deps
  const tokens = new WeakMap<Cluster, { tasks: Task[]; dueMs: number }>()
  const nothing = emptyInternalInput.unfinishedSetup.value
  const inputs = createStableInputs(clock, nothing)
  for (const [cluster, value] of Object.entries((await deps.lastResults.read()) ?? {})) inputs.set(cluster, value)
  deps.onClusterRemoved((cluster) => remember(cluster, nothing))
  /** A second press must find that the first has done the work. */
  const writes = new PQueue({ concurrency: 1 })

  async function remember(cluster: string, value: Input['value']): Promise<void> {
    const before = inputs.of(cluster)
    inputs.set(cluster, value)
    if (inputs.of(cluster) !== before)
      await deps.lastResults.save(Object.fromEntries(inputs.clusters().map((id) => [id, inputs.of(id).value])))
  }

  /** A node is listed once it is online. It then stays listed, so that a reboot resolves nothing. */
  async function sshNodesOf(cluster: Cluster): Promise<Input['value']['sshNodes']> {
    const unfinished = await sshSetup.unfinished(cluster)
    const listed = inputs.of(cluster.record.id).value.sshNodes
    const nodes = cluster.anyPoller()?.clusterState().nodes
    if (!nodes?.size) return listed
    const due = (kind: keyof typeof unfinished) =>
      unfinished[kind].filter((node) => reachOf(nodes.get(node)).isMember || listed[kind].includes(node))
    return { install: due('install'), remove: due('remove'), outdated: due('outdated') }
  }

  async function readTokens(cluster: Cluster): Promise<void> {
    const all: Task[] = [
      { kind: 'reading-token', count: 1, steps: await readerSteps(cluster).catch(unlessRevoked) },
      { kind: 'restore-test-token', count: 1, steps: await runs.testToken.upgradeSteps(cluster).catch(unlessRevoked) },
    ]
    const tasks = all.filter(({ steps }) => steps.length > 0)
    tokens.set(cluster, { tasks, dueMs: clock.monotonic() + recheckMs[tasks.length > 0 ? 'incomplete' : 'complete'] })
  }

  async function collect(cluster: Cluster): Promise<Task[]> {
    const sshNodes = await sshNodesOf(cluster)
    const schedules = runs.scheduleUpgradeSteps(cluster.record.id)
    const all: Task[] = [
      { kind: 'ssh-script', count: sshNodes.outdated.length, steps: [] },
      ...(tokens.get(cluster)?.tasks ?? []),
      { kind: 'schedules', count: schedules.length, steps: schedules.flat() },
      { kind: 'backup-password', count: Number(needsBackupPassword(cluster)), steps: [] },
    ]
    const tasks = all.filter(({ count }) => count > 0)
    await remember(cluster.record.id, { updateTasks: tasks.map(({ kind }) => kind), sshNodes })
    return tasks
  }

  async function read(admin: Actor, results: CallResult[] = []): Promise<UpdateTasksReply> {
    await readTokens(admin.cluster)
    const tasks = await collect(admin.cluster)
    return {
      tasks: tasks.map(({ kind, count }) => ({ kind, count })),
      calls: mayGrant(admin) ? tasks.flatMap(({ steps }) => steps.map(({ planned }) => planned)) : null,
      results,
    }
  }

  return {
    read,
    ruleInput: inputs.of,
    async check(cluster) {
      // While PVE cannot be read, the last result stays.
      const nodes = [...(cluster.anyPoller()?.clusterState().nodes.values() ?? [])]
      if (!nodes.some((row) => reachOf(row).isMember && row.version !== null)) return
      try {
        if (clock.monotonic() >= (tokens.get(cluster)?.dueMs ?? 0)) await readTokens(cluster)
        await collect(cluster)
      } catch (error) {
        if (!(error instanceof PveError)) throw error
      }
    },
    finish: (admin) =>
      writes.add(async () => {
        if (!mayGrant(admin)) throw new AppError('forbidden', 'This needs the permission Permissions.Modify on /.')
        const { cluster, auth } = admin
        await readTokens(cluster)
        const tasks = (await collect(cluster)).filter(({ steps }) => steps.length > 0)
        const results: CallResult[] = []
        // No call depends on another, so a failure does not stop the rest.
        for (const step of tasks.flatMap(({ steps }) => steps))
          results.push(...(await sendSteps([step], cluster.api(auth))).results)
        if (results.length > 0) {
          await auditSettings('tokens-extended', admin, tasks.map(({ kind }) => kind).join(', '), {
            cluster: cluster.record.id,
            calls: toAuditCalls(results),
            outcome: results.some(({ outcome }) => outcome === 'failed') ? 'failed' : 'done',
          })
          cluster.wake()
        }
        return read(admin, results)
      }),
  }
}
