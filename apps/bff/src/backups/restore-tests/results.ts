import { propertiesOf, type RestoreTestRow, type RestoreTestsReply, type TranslatableMessage } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { isActive, outcomeOfTest, type RunRecord } from '@steward/runbooks'
import { decidingTest } from '@steward/verdicts'
import {
  damagedBackupsIn,
  type NewRestoreTest,
  type RestoreTestStore,
  type DamagedBackups,
} from '../../data/store/tables/restore-tests.ts'
import type { RunStore } from '../../data/store/tables/runs.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { canSeeGuest, hasPrivilege, isAdminOfAllGuests, type Viewer } from '../../users/access/actor.ts'
import { inEnglish } from '../../changes/runs/english-messages.ts'
import type { RunExecutor } from '../../changes/runs/execute/run-executor.ts'
import { createStableInputs } from '../../changes/runs/stable-inputs.ts'
import type { RestoreTestToken } from './token.ts'

/** Stores restore test results, and reports failed tests and leftover copies to the rules. */
export type RestoreTestResults = {
  add(cluster: string, test: NewRestoreTest): Promise<void>
  /** Records the result of a run that has stopped, if it is a restore test. */
  note(run: RunRecord): Promise<void>
  noteSkipped(cluster: string, vmid: number, says: TranslatableMessage): Promise<void>
  /** Records the tests that ended right before the process did. */
  catchUp(): Promise<void>
  /** The results of the guests that have their VMIDs now, newest first. */
  ofCluster(cluster: Cluster): Promise<RestoreTestRow[]>
  /** Includes the archives of guests that no longer exist. */
  damagedBackups(cluster: string): Promise<DamagedBackups>
  list(viewer: Viewer): Promise<RestoreTestsReply>
  screenshot(viewer: Viewer, id: number): Promise<Buffer>
  check(): Promise<void>
  ruleInput(cluster: string): InternalRuleInput['restoreTests']
  forget(cluster: string): Promise<void>
}

type Deps = {
  clock: Clock
  store: RestoreTestStore
  runs: Pick<RunStore, 'newestOf'>
  executor: Pick<RunExecutor, 'all'>
  token: Pick<RestoreTestToken, 'isSetUp'>
  clusters: () => readonly Cluster[]
}

const isTest = ({ runbook }: RunRecord): boolean => runbook === 'restore-test'
const hasStopped = ({ state }: RunRecord): boolean => state !== 'running' && state !== 'paused'

const copiesIn = (cluster: Cluster): readonly number[] => cluster.sharedPoller()?.gathered().testCopies ?? []

export function createRestoreTestResults({ clock, store, runs, executor, token, clusters }: Deps): RestoreTestResults {
  const inputs = createStableInputs<InternalRuleInput['restoreTests']['value']>(clock, { failed: [], leftovers: [] })
  const goneSince = new WeakMap<readonly number[], number>()
  const cached = new Map<string, RestoreTestRow[]>()

  async function stored(cluster: string): Promise<RestoreTestRow[]> {
    const tests = cached.get(cluster) ?? (await store.list(cluster))
    cached.set(cluster, tests)
    return tests
  }

  async function add(cluster: string, test: NewRestoreTest) {
    await store.add(cluster, test)
    cached.set(cluster, await store.list(cluster))
    const connected = clusters().find(({ record }) => record.id === cluster)
    await connected?.reloadDamagedBackups()
    await results.check()
    connected?.publishChange('runs')
  }

  const runningIn = ({ record }: Cluster) =>
    executor.all().find((run) => isTest(run) && run.cluster === record.id && isActive(run))

  function leftoversIn(cluster: Cluster): number[] {
    const inUse = runningIn(cluster)?.steps[0]?.outputs.vmid
    const copies = copiesIn(cluster)
    return copies.filter((vmid) => vmid !== inUse && vmid !== goneSince.get(copies))
  }

  /** The last reading of the guests still lists a copy that its test has just removed. */
  function noteRemoval({ cluster: id, steps }: RunRecord) {
    const cluster = clusters().find(({ record }) => record.id === id)
    const vmid = steps[0]?.outputs.vmid
    const isGone = steps.some((step) => step.id === 'remove' && step.state !== 'failed' && step.problem === null)
    if (cluster && vmid !== undefined && isGone) goneSince.set(copiesIn(cluster), vmid)
  }

  const results: RestoreTestResults = {
    add,
    async note(run) {
      if (!isTest(run) || !hasStopped(run)) return
      noteRemoval(run)
      const outcome = outcomeOfTest(run)
      if (outcome) await add(run.cluster, { ...outcome, run: run.id, at: run.startedAt })
    },
    noteSkipped(cluster, vmid, says) {
      const nothing = { run: null, volume: null, backupAt: null, durationSec: null, mark: null }
      return add(cluster, { ...nothing, vmid, at: unixSeconds(clock), result: 'skipped', says })
    },
    async catchUp() {
      // Tests run one at a time, so only the last one of each cluster can be missing.
      for (const last of await runs.newestOf('restore-test'))
        if (!(await stored(last.cluster)).some(({ at }) => at >= last.startedAt)) await results.note(last)
    },
    ofCluster: async ({ record, identities }) =>
      (await stored(record.id)).filter(({ vmid, at }) => at >= identities.originOf(String(vmid)).since),
    damagedBackups: async (cluster) => damagedBackupsIn(await stored(cluster)),
    async list(viewer) {
      const { cluster, clusterView } = viewer
      const isVisible = (vmid: number, at: number) =>
        canSeeGuest(viewer, String(vmid)) && at >= clusterView.originOf(String(vmid)).since
      const run = runningIn(cluster)
      const vmid = Number(propertiesOf(run?.input).vmid)
      return {
        isSetUp: await token.isSetUp(cluster.record.id),
        tests: (await stored(cluster.record.id)).filter((test) => isVisible(test.vmid, test.at)),
        running: run && isVisible(vmid, run.startedAt) ? { run: run.id, vmid } : null,
        leftovers: isAdminOfAllGuests(viewer) ? leftoversIn(cluster) : [],
      }
    },
    async screenshot(viewer, id) {
      const test = (await results.list(viewer)).tests.find((restoreTest) => restoreTest.id === id)
      // The picture shows what the guest's console would.
      const mayView =
        test && hasPrivilege(viewer, { path: `/vms/${test.vmid}`, privilege: 'VM.Console', or: 'VM.Backup' })
      const png = mayView ? await store.screenshot(viewer.cluster.record.id, id) : null
      if (!png) throw new AppError('not-found', 'This test has no screenshot that you may see.')
      return png
    },
    async check() {
      for (const cluster of clusters()) {
        const verdicts = Map.groupBy(await results.ofCluster(cluster), ({ vmid }) => vmid)
        const failed = [...verdicts.values()]
          .map(decidingTest)
          .flatMap((last) =>
            last?.result === 'failed'
              ? [{ vmid: last.vmid, run: last.run ?? 0, volume: last.volume ?? '', reason: inEnglish(last.says) }]
              : [],
          )
        inputs.set(cluster.record.id, { failed, leftovers: leftoversIn(cluster) })
      }
    },
    ruleInput: (cluster) => inputs.of(cluster),
    async forget(cluster) {
      await store.forget(cluster)
      cached.delete(cluster)
    },
  }
  return results
}
