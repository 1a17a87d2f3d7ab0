import { traitsOf } from '@steward/contracts'
import type { Json, ExternalClient, RunRecord, PveReader } from '@steward/runbooks'
import type { Database } from '../data/store/database.ts'
import type { SecretCipher } from '../data/store/secret-cipher.ts'
import { actorTokenStore } from '../data/store/tables/actor-tokens.ts'
import type { AuditLog } from '../data/store/tables/audit.ts'
import { clusterStore } from '../data/store/tables/clusters.ts'
import { guestUpdateStore } from '../data/store/tables/guest-updates.ts'
import { restoreTestStore } from '../data/store/tables/restore-tests.ts'
import { runHistory } from '../data/store/tables/run-history.ts'
import { jsonSetting } from '../data/store/tables/settings.ts'
import { createHistoryKeeper } from '../changes/runs/history.ts'
import { runStore } from '../data/store/tables/runs.ts'
import { isRecurring, scheduleStore } from '../data/store/tables/schedules.ts'
import { secretStore } from '../data/store/tables/secrets.ts'
import { createSettingsAuditor } from '../data/store/tables/settings-auditor.ts'
import { versionStore } from '../data/store/tables/versions.ts'
import type { Cluster } from '../clusters/cluster.ts'
import type { ClusterRegistry } from '../clusters/registry.ts'
import type { Clock } from '../runtime/clock.ts'
import type { Log } from '../runtime/log.ts'
import type { BoardTokens } from '../boards/tokens.ts'
import type { Sessions } from '../users/sessions/sessions.ts'
import type { SshAccessService } from '../channel/service.ts'
import { isOfferOutdated } from '../updates/guests/ways-back.ts'
import { createApplicationService } from '../updates/applications/service.ts'
import { awaitsRollback } from '../updates/guests/problems.ts'
import { createRecheck } from '../updates/guests/recheck.ts'
import { createUpdateRecords } from '../updates/guests/records.ts'
import { createGuestUpdateService } from '../updates/guests/service.ts'
import { createSourcesOf } from '../updates/guests/sources.ts'
import { refreshSshObstacles } from '../updates/guests/ssh-obstacles.ts'
import { createRestoreTestResults } from '../backups/restore-tests/results.ts'
import { createRestoreTestToken } from '../backups/restore-tests/token.ts'
import { createAccessCheck } from '../changes/schedules/access.ts'
import type { ActionDeps } from '../changes/schedules/action-kinds.ts'
import { createScheduleMonitor } from '../changes/schedules/monitor.ts'
import { createReinstalledSchedules } from '../changes/schedules/reinstalled.ts'
import { createScheduleService } from '../changes/schedules/service.ts'
import { createRecurringStartCheck } from '../changes/schedules/start-check.ts'
import { scheduleUpgradeSteps } from '../changes/schedules/upgrade.ts'
import { createDependentsOf } from '../changes/runs/access-dependents.ts'
import { createActorTokens } from '../changes/runs/actor-tokens.ts'
import { createCredentials } from '../changes/runs/credentials.ts'
import { createRootTickets } from '../changes/runs/execute/root-tickets.ts'
import { createRunExecutor } from '../changes/runs/execute/run-executor.ts'
import { createDirectConnections } from '../changes/runs/execute/target-connections.ts'
import { createMoveGuestRecords } from '../changes/runs/guest-records.ts'
import { createNewSecrets } from '../changes/runs/new-secrets.ts'
import { createPlanReader } from '../changes/runs/plan/plan-reader.ts'
import { createPlanner } from '../changes/runs/plan/plans.ts'
import { createRemovedGuests } from '../backups/removed-guests/removed-guests.ts'
import { createCleanUps } from '../changes/runs/schedule/clean-ups.ts'
import { createScheduleProblems } from '../changes/runs/schedule/schedule-problems.ts'
import { createScheduledChanges } from '../changes/runs/schedule/scheduled-changes.ts'
import { createScheduler, type Scheduler } from '../changes/runs/schedule/scheduler.ts'
import { createStartCheck } from '../changes/runs/schedule/start-check.ts'
import { createRunSecrets } from '../changes/runs/secrets.ts'
import { createRunService } from '../changes/runs/service.ts'
import type { AccessChanges } from '../users/access/access-changes.ts'
import type { Account, RevocationReason } from '../users/access/revocation.ts'
import { createShareEndCheck } from '../changes/lookups/share-ends.ts'
import type { OnClusterRemoved } from '../runtime/cluster-removal.ts'
import { createBackupToken } from '../backups/token.ts'
import { createUpsServices } from '../power/ups/services.ts'
import { listHeldTokens, type HeldTokensOf } from '../tokens/own-tokens.ts'

type Deps = {
  clock: Clock
  onClusterRemoved: OnClusterRemoved
  log: Log
  database: Database
  seal: SecretCipher
  audit: AuditLog
  sessions: Sessions
  channel: SshAccessService
  outside: ExternalClient
  isDemo: boolean
  /** The key that authenticates a cluster's PVE notifications. */
  keyOf: (cluster: string) => Promise<string>
  trustFor: PveReader['trustFor']
  /** The registry is passed as a function, because it is created after the runs. */
  registry: () => ClusterRegistry
  boardTokens: () => BoardTokens
  accessChanges: () => AccessChanges
  /** Looks for a rollback of Steward's own guest. Returns false while it is too early to tell. */
  checkRollback: () => Promise<boolean>
  wasSent: (cluster: string, problem: string) => Promise<boolean>
}

const ifAny = (token: string | null | undefined) => (token ? [{ token }] : [])

/** Creates the services that plan, start, schedule and follow changes. */
// oxlint-disable-next-line max-lines-per-function -- only wires services together
export async function createRuns(deps: Deps) {
  const { clock, log, database, seal, audit, sessions, channel, outside, registry, boardTokens } = deps
  const store = runStore(database)
  const history = runHistory(database)
  const roots = createRootTickets(clock)
  const tokens = await createActorTokens(clock, actorTokenStore(database, seal))
  const credentials = createCredentials({ clock, sessions, tokens, boardTokens, registry })
  /** Schedules are read first: one that fires in between is then found as a run. */
  const unfinished = async () => [...scheduler.all(), ...(await store.unfinished()).map(({ record }) => record)]
  const keptSecrets = secretStore(database, seal)
  const inputsInUse = async (): Promise<Json[]> => (await unfinished()).map(({ input }) => input)
  const secrets = createRunSecrets({ clock, store: keptSecrets, inputsInUse })
  const directConnections = createDirectConnections(clock)
  const findCluster = (id: string) => registry().find(id)
  const testStore = restoreTestStore(database)
  const testToken = createRestoreTestToken({ clock, database, tokens })
  const backupToken = await createBackupToken(database, tokens)
  const updateRecords = await createUpdateRecords({
    clock,
    store: guestUpdateStore(database),
    liveRun: (id): RunRecord | null => executor.live(id),
  })
  const guestUpdatesOf = createSourcesOf(updateRecords, deps.isDemo)
  const heldTokensOf: HeldTokensOf = listHeldTokens({
    reader: async (cluster) => ifAny(findCluster(cluster)?.record.token?.replace(/=[^=]*$/, '')),
    'restore-tests': async (cluster) => ((await testToken.isSetUp(cluster)) ? ifAny(await testToken.idOf()) : []),
    board: async (cluster) =>
      (await boardTokens().inCluster(cluster)).map(({ identity: token, name }) => ({ token, name })),
    backups: async (cluster) => ifAny(backupToken.idIn(cluster)),
    ups: async (cluster) => ifAny(upsMonitor.stored(cluster)?.automatic?.token),
    // One without grants uses the token of restore tests.
    schedule: async (cluster) =>
      scheduler
        .all()
        .flatMap(({ cluster: id, recurring, user }) => (id === cluster && recurring?.grants.length ? ifAny(user) : [])),
  })
  const dependentsOf = createDependentsOf({
    schedules: () => scheduler.all(),
    runs: (): RunRecord[] => executor.all(),
    boardTokens,
    heldTokensOf,
  })
  const newSecrets = createNewSecrets(clock)
  const plannerDeps = {
    dependentsOf,
    guestUpdatesOf,
    testActorFor: testToken.actorFor,
    versions: versionStore(database),
    clock,
    channel,
    secrets,
    directConnections,
    outside,
    store,
    keyOf: deps.keyOf,
    trustFor: deps.trustFor,
  }
  const makePlan = createPlanner(plannerDeps)
  const executor = createRunExecutor({
    clock,
    log,
    audit,
    roots,
    secrets,
    directConnections,
    channel,
    outside,
    store,
    findCluster,
    saveScreenshot: (...screenshot) => testStore.saveScreenshot(...screenshot),
    guestUpdatesOf,
    dependentsOf,
    moveRecords: createMoveGuestRecords({ clock, boardTokens, updateRecords, scheduler: (): Scheduler => scheduler }),
    newSecrets,
    sessions,
    accessChanges: deps.accessChanges,
    authOf: credentials.authOf,
    releaseSignIn: (run) => sessions.release(run),
    startChild: (parent, child, shared) =>
      service.startChild(credentials.actorOf(parent), {
        ...child,
        shared,
        parent: parent.id,
        override: parent.overrides,
      }),
  })
  const clusters = () => registry().all()
  const restoreTests = createRestoreTestResults({
    clock,
    executor,
    clusters,
    store: testStore,
    runs: store,
    token: testToken,
  })
  const checkAccess = createAccessCheck({ clock, credentials })
  const checkOnce = createStartCheck({ clock, sessions, credentials, tokens, findCluster, makePlan })
  const actionDeps: ActionDeps = {
    makePlan,
    channel,
    testToken,
    restoreTests,
    updateRecords,
    schedules: () => scheduler.all().filter(isRecurring),
    awaitsRollback: (cluster, vmid) => awaitsRollback(cluster, vmid, updateRecords),
  }
  const checkRecurring = createRecurringStartCheck({ ...actionDeps, clock, checkAccess, findCluster })
  const scheduler: Scheduler = await createScheduler({
    clock,
    log,
    executor,
    store: scheduleStore(database),
    runs: store,
    async check(schedule) {
      if (!isRecurring(schedule)) return checkOnce(schedule)
      const decision = await checkRecurring(schedule)
      // After a rollback a schedule is overdue at once, and must not fire before it has been renumbered.
      const createsRun = decision.kind === 'start' || decision.kind === 'fail'
      return createsRun && !(await deps.checkRollback()) ? { kind: 'wait', reason: 'pve' } : decision
    },
    onChange(record) {
      findCluster(record.cluster)?.publishRun(record)
      checkScheduleProblems()
    },
  })
  const scheduled = createScheduledChanges({ clock, scheduler, sessions, tokens, roots })
  const service = createRunService({
    clock,
    executor,
    roots,
    sessions,
    tokens,
    scheduler,
    scheduled,
    makePlan,
    store,
    history,
    isOfferOutdated: (offer, run, viewer) => isOfferOutdated(offer, { run, viewer, records: updateRecords }),
  })
  const cleanUps = createCleanUps({ clock, log, store, history, service, scheduler, makePlan, credentials })
  const scheduleProblems = createScheduleProblems(
    clock,
    store,
    scheduler,
    createShareEndCheck({ clock, credentials, findCluster }),
  )
  const monitor = createScheduleMonitor({ clock, scheduler, checkAccess, findCluster, runs: store })
  const auditSettings = createSettingsAuditor({ clock, audit })
  const schedules = createScheduleService({
    ...actionDeps,
    clock,
    scheduler,
    monitor,
    tokens,
    checkAccess,
    auditSettings,
    runs: service,
  })
  const guestUpdates = createGuestUpdateService({ clock, auditSettings, clusters, records: updateRecords })
  const applications = createApplicationService({
    clock,
    auditSettings,
    records: updateRecords,
    readerFor: async (actor) => (await createPlanReader(plannerDeps, actor, null)).pve,
    onChange: () => guestUpdates.check(),
  })

  const { upsMonitor, ...power } = await createUpsServices({
    ...deps,
    tokens,
    executor,
    service,
    findCluster,
    auditSettings,
  })

  function checkScheduleProblems() {
    Promise.all([scheduleProblems.check(), monitor.check()]).catch((error: unknown) =>
      log.error({ err: error }, 'schedules could not be checked'),
    )
  }

  executor.onSettled((run) => {
    cleanUps.note(run)
    restoreTests.note(run).catch((error: unknown) => log.error({ err: error }, 'a restore test could not be recorded'))
    checkScheduleProblems()
    const cluster = findCluster(run.cluster)
    if (['guest-update', 'application'].includes(traitsOf(run.runbook).result ?? '')) {
      guestUpdates.check()
      cluster?.publishChange('guest-updates')
    }
    if (cluster && run.pausedFor === 'sign-in')
      tokens
        .removeIfRevoked(cluster, run.user)
        .catch((error: unknown) => log.error({ err: error }, 'a revoked token could not be removed'))
  })

  async function forget(cluster: string) {
    await upsMonitor.change(cluster, () => null)
    await scheduler.forget(cluster)
    await executor.forget(cluster)
    await tokens.forget(cluster)
    await store.forget(cluster)
    await keptSecrets.forget(cluster)
    await restoreTests.forget(cluster)
    await updateRecords.forget(cluster)
  }
  deps.onClusterRemoved(forget)

  return {
    ...power,
    upsMonitor,
    cleanUps,
    history: createHistoryKeeper({ log, history, keptDays: jsonSetting(database, 'runs-kept-days') }),
    newSecrets,
    store,
    roots,
    secrets,
    directConnections,
    executor,
    service,
    scheduleProblems,
    schedules,
    reinstalledSchedules: createReinstalledSchedules({ clock, scheduler, tokens, checkAccess }),
    scheduleMonitor: monitor,
    scheduleUpgradeSteps: (cluster: string) => scheduleUpgradeSteps(scheduler, cluster),
    renumberSchedules: () => scheduler.renumber(),
    restoreTests,
    guestUpdates,
    applications,
    refreshSshObstacles: (cluster: Cluster) => refreshSshObstacles(cluster, updateRecords, channel),
    recheckGuests: createRecheck({
      clock,
      log,
      checkAccess,
      clusters,
      records: updateRecords,
      runs: service,
      readApplications: (actor, vmid) => applications.readAgain(actor, vmid),
      schedules: actionDeps.schedules,
    }),
    testToken,
    backupToken,
    heldTokensOf,
    /** Checks waiting runs and schedules again: their time may have come, a user signed in, or PVE be back. */
    wake() {
      executor.wake()
      scheduler.wake()
    },
    onAccessEnded: ({ user }: Account, reason: RevocationReason) => {
      // Other users may have entered root's password for their runs.
      if (user === 'root@pam' && reason === 'new-password') roots.clear()
      scheduler.wake()
    },
    renewRootTickets: () =>
      roots.keepAlive((run) => findCluster((executor.live(run) ?? scheduler.ofRun(run))?.cluster ?? '')),
    /** Removes the tokens of scripts that have no run or schedule left. */
    async sweepTokens() {
      // In this order, a run that ends meanwhile is either unfinished or has its clean-up pending or scheduled.
      const needed = await unfinished()
      cleanUps.note()
      await cleanUps.check()
      const own = clusters().map(async ({ record: { id } }) =>
        (await heldTokensOf(id)).map(({ token }) => ({ cluster: id, user: token })),
      )
      await tokens.sweep([...(await Promise.all(own)).flat(), ...needed, ...cleanUps.pending(), ...scheduler.all()])
    },
    /** Removes the credentials that runs would send to a cluster, after its address was changed. */
    async forgetCredentials(cluster: string) {
      roots.clear()
      await tokens.forget(cluster)
    },
    removedGuests: createRemovedGuests({
      clock,
      store,
      settings: clusterStore(database),
      pictureOf: (cluster) => findCluster(cluster)?.anyPoller()?.clusterState() ?? null,
    }),
    forget,
    async stop() {
      await cleanUps.stop()
      await monitor.stop()
      await scheduler.stop()
      await executor.stop()
      await directConnections.close()
    },
  }
}

export type Runs = Awaited<ReturnType<typeof createRuns>>
