import type { FastifyInstance } from 'fastify'
import { createReinstallFollower } from './rebuild/reinstalled/follower.ts'
import { followNodeAddress } from './membership/follow-address.ts'
import { installPlugins } from './http/plugins/install.ts'
import { installStaticWeb } from './http/plugins/static-web.ts'
import { installRoutes } from './http/routes/install.ts'
import { nodeClockOffsets } from './clusters/cluster.ts'
import { createEndpointDiscovery } from './clusters/connections/endpoint-discovery.ts'
import { idleIntervalMs } from './runtime/clock.ts'
import { createClockJumpDetector } from './runtime/clock-jump-detector.ts'
import { startPeriodicJobs, type PeriodicJob } from './runtime/periodic-jobs.ts'
import { createServer } from './server.ts'
import { createServices, type Services } from './services.ts'
import type { AppDeps } from './wiring/deps.ts'
import { type SetupGate, type ReadOnlyAccessCode } from './users/sessions/setup-gate.ts'
import { loadTextKey } from './data/store/sealed-json.ts'
import { sealStoredTexts } from './data/store/migrations/seal-stored-texts.ts'

export type Steward = {
  app: FastifyInstance
  registry: Services['registry']
  door: SetupGate
  terminal: ReadOnlyAccessCode
  /** Runs once a minute: renews tickets, refreshes permissions and expires sessions. */
  keepAlive(): Promise<void>
  /** Whether a periodic job or a notification is in progress. */
  isBusy(): boolean
  close(): Promise<void>
}

export async function buildApp(deps: AppDeps): Promise<Steward> {
  loadTextKey(deps.database, deps.seal)
  sealStoredTexts(deps.database)
  const services = await createServices(deps)
  const { registry, runs, notifications, signIn, access } = services
  const app = createServer(deps)
  await installPlugins(app, { ...services, ownAddresses: notifications.ownAddresses, access })
  await installRoutes(app, services)
  const { web, config, database } = deps
  installStaticWeb(app, { files: web, path: config.path, framedBy: (embed) => services.embeds.originsOf(embed) })
  await runs.service.resume()
  await runs.restoreTests.catchUp()
  await runs.restoreTests.check()
  runs.guestUpdates.check()
  await runs.scheduleMonitor.check()
  const jobs = startPeriodicJobs({ ...deps, isQuiet: () => services.hub.watching('') === 0 }, periodicJobsOf(services))
  app.addHook('preClose', async () => {
    services.hub.closeAll()
    services.consoles.endAll()
    services.uploads.stop()
  })
  return {
    app,
    registry,
    door: services.setupGate,
    terminal: services.accessCode,
    keepAlive: () => signIn.keepAlive(),
    isBusy: () => jobs.isBusy() || notifications.notifier.isBusy(),
    async close() {
      jobs.stop()
      await app.close()
      await jobs.ended()
      await notifications.notifier.stop()
      await services.settingsSaver.stop()
      await services.recorder.settled()
      await services.versionKeeper.close()
      await runs.stop()
      await registry.stop()
      await database.destroy()
    },
  }
}

const second = 1000
const minute = 60 * second
const draftsKeptSec = 30 * 86_400

function periodicJobsOf(services: Services): PeriodicJob[] {
  const {
    access,
    certificate,
    clock,
    drafts,
    log,
    notifications,
    recorder,
    registry,
    runs,
    connections,
    versionKeeper,
  } = services
  const learn = createEndpointDiscovery({ clock, log, connections })
  const followReinstalled = createReinstallFollower(services)
  const clockWatch = createClockJumpDetector(clock, () => registry.all().flatMap(nodeClockOffsets))
  async function followClock() {
    const jumpSec = clockWatch.takeJump()
    if (jumpSec === null) return
    log.warn({ seconds: jumpSec }, 'the clock was set, so the readers restart')
    await Promise.all(registry.all().map((cluster) => cluster.restartReading()))
  }
  return [
    { everyMs: second, quietMs: idleIntervalMs, work: followClock },
    {
      everyMs: 4 * second,
      quietMs: idleIntervalMs,
      work: () => registry.all().forEach((cluster) => cluster.reportStall()),
    },
    {
      everyMs: second,
      quietMs: idleIntervalMs,
      work: () => registry.all().forEach((cluster) => cluster.followIncidents()),
    },
    { everyMs: second, quietMs: idleIntervalMs, work: () => notifications.notifier.round() },
    { everyMs: second, quietMs: idleIntervalMs, work: () => notifications.pveMessages.settle() },
    { everyMs: second, quietMs: idleIntervalMs, work: () => access.round() },
    {
      everyMs: second,
      quietMs: idleIntervalMs,
      work: () => Promise.all(registry.all().map((cluster) => services.accounts.checkIfDue(cluster))),
    },
    { everyMs: second, quietMs: idleIntervalMs, work: () => Promise.all(registry.all().map(learn)) },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => runs.wake() },
    { everyMs: second, quietMs: idleIntervalMs, work: () => runs.upsMonitor.round() },
    {
      everyMs: 4 * second,
      quietMs: idleIntervalMs,
      work: () => Promise.all(runs.executor.all().map((run) => followNodeAddress(run, services))),
    },
    {
      everyMs: 21 * second,
      quietMs: 4 * idleIntervalMs,
      work: () => Promise.all(registry.all().map((cluster) => cluster.recheck())),
    },
    { everyMs: 30 * second, work: () => runs.scheduleProblems.check() },
    { everyMs: 30 * second, work: () => runs.scheduleMonitor.check() },
    { everyMs: 30 * second, work: () => runs.restoreTests.check() },
    { everyMs: 30 * second, work: async () => runs.guestUpdates.check() },
    { everyMs: 30 * second, work: runs.recheckGuests },
    {
      everyMs: 30 * second,
      work: () => Promise.all(registry.all().map((cluster) => services.updateTasks.check(cluster))),
    },
    { everyMs: 10 * minute, work: () => runs.scheduleMonitor.checkNextOwner() },
    { everyMs: 30 * second, quietMs: 4 * idleIntervalMs, work: () => runs.cleanUps.check() },
    { everyMs: 30 * second, quietMs: 4 * idleIntervalMs, work: () => versionKeeper.round() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => runs.removedGuests.look() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => runs.history.summarize() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => recorder.round() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => services.backupRecorder.round() },
    { everyMs: 4 * second, quietMs: 4 * idleIntervalMs, work: () => services.settingsSaver.round() },
    { everyMs: second, quietMs: idleIntervalMs, work: () => Promise.all(registry.all().map(followReinstalled)) },
    { everyMs: minute, work: () => runs.renewRootTickets() },
    { everyMs: minute, work: () => services.signIn.keepAlive() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => services.ownData.check() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => services.pages.checkDue() },
    { everyMs: 4 * second, quietMs: idleIntervalMs, work: () => services.boards.followReports() },
    { everyMs: minute, work: () => services.ownData.nightly.runIfDue() },
    { everyMs: minute, work: () => certificate?.look() },
    { everyMs: 10 * minute, work: () => services.ownData.removeAbandonedFolders() },
    { everyMs: 10 * minute, work: () => runs.secrets.sweep() },
    { everyMs: 10 * minute, work: () => runs.sweepTokens() },
    { everyMs: 10 * minute, work: () => runs.directConnections.prune() },
    { everyMs: 10 * minute, work: () => services.releases.checkIfDue() },
    { everyMs: 10 * minute, work: () => drafts.removeOlderThan(clockWatch.retentionNow() - draftsKeptSec) },
    { everyMs: 10 * minute, work: () => services.uploads.sweep() },
    { everyMs: 10 * minute, work: () => runs.history.sweep(clockWatch.retentionNow()) },
    { everyMs: 10 * minute, work: () => recorder.sweep(clockWatch.retentionNow()) },
    { everyMs: 10 * minute, work: () => services.backupRecorder.sweep(clockWatch.retentionNow()) },
    { everyMs: 10 * minute, work: () => versionKeeper.sweep(clockWatch.retentionNow()) },
  ]
}
