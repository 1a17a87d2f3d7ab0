import type { OwnData, OwnDataNotices } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import PQueue from 'p-queue'
import type { Config } from '../../config.ts'
import { installationOf, restoreCommandLine } from '../../installation.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { removeAbandonedWorkDirectories } from '../store/backup/work-directory.ts'
import { backupFileName } from '../store/backup/write-backup.ts'
import { sqliteConnectionOf, type Database } from '../store/database.ts'
import { lostSecrets, lostSecretsKey } from '../store/lost-secrets.ts'
import type { SecretCipher } from '../store/secret-cipher.ts'
import { householdBoardStore } from '../store/tables/boards.ts'
import { jsonSetting } from '../store/tables/settings.ts'
import type { SettingsAuditor } from '../store/tables/settings-auditor.ts'
import { createDiskMonitor } from './disk-monitor.ts'
import { writeOrDefer } from '../store/deferred-writes.ts'
import { createNightlyBackups, type SharedCopy } from './nightly-backup.ts'
import { restoreSteps, whereOf } from './restore-steps.ts'
import { createRollbackDetector, withoutPairedDevices, type ClusterTasks } from './rollback-detector.ts'

/** The newest backups that have left Steward's host. */
export type ExternalCopies = { share: SharedCopy | null; downloadedAt: number | null }

type Deps = {
  config: Config
  clock: Clock
  log: Log
  database: Database
  seal: SecretCipher
  auditSettings: SettingsAuditor
  unpairDevices: () => Promise<string[]>
  endSessions: () => Promise<void>
  renumberSchedules: () => Promise<void>
  ownContainer: () => number | null
  /** The tasks of each cluster. `isComplete`: all that would show a rollback has been read. */
  clusterTasks: () => readonly { read: ClusterTasks | null; isComplete: boolean }[]
}

/** How long after its start Steward waits for the readings that would show a rollback. */
const firstReadingsMs = 120_000

/**
 * Creates the services that protect Steward's own data: disk monitoring, backups, and detection of rollbacks and lost
 * secrets.
 */
export async function createOwnDataServices(deps: Deps) {
  const { config, clock, database, ownContainer } = deps
  const { dataDir } = config
  const disk = createDiskMonitor({ ...deps, dataDir })
  const nightly = await createNightlyBackups(deps)
  const rollbacks = await createRollbackDetector(deps)
  const lostSetting = jsonSetting(database, lostSecretsKey)
  const download = jsonSetting<number>(database, 'backup-downloaded')
  let downloadedAt = await download.read()
  const missingSecrets = () => lostSecrets(sqliteConnectionOf(database))
  let input: InternalRuleInput['ownData'] | null = null
  let isDiskFull = disk.isFull()

  const startedMs = clock.monotonic()
  /** Two checks at once would record the same rollback twice. */
  const rollbackChecks = new PQueue({ concurrency: 1 })
  const checkRollback = (): Promise<boolean> =>
    rollbackChecks.add(async () => {
      const clusters = deps.clusterTasks()
      for (const { read } of clusters) if (read) await rollbacks.checkTasks(read)
      return clusters.every(({ isComplete }) => isComplete) || clock.monotonic() - startedMs > firstReadingsMs
    })

  return {
    disk,
    nightly,
    rollbacks,
    checkRollback,
    externalCopies: (): ExternalCopies => ({ share: nightly.share(), downloadedAt }),
    async noteDownload(): Promise<void> {
      downloadedAt = unixSeconds(clock)
      await writeOrDefer(database, 'backup-downloaded', () => download.save(downloadedAt))
    },
    async read(): Promise<OwnData> {
      const status = await nightly.read()
      const { kind } = installationOf(false, config)
      const context = { kind, command: restoreCommandLine(dataDir), container: kind === 'lxc' ? ownContainer() : null }
      const downloadName = backupFileName(clock.now())
      const [newest] = status.copies
      const rollback = rollbacks.current()
      const boards = householdBoardStore(database, deps.seal)
      const devices = rollback ? await boards.devices() : []
      const paired = devices.flatMap(({ board, name }) => (board === null ? [] : [name]))
      return {
        nightly: status,
        share: { location: nightly.share()?.location ?? null, where: whereOf[kind], container: context.container },
        restore: {
          download: restoreSteps(context, { name: downloadName, directory: null }),
          nightly: newest ? restoreSteps(context, { name: newest.name, directory: status.folder }) : [],
        },
        rollback: rollback && withoutPairedDevices(rollback, paired),
        lostSecrets: missingSecrets(),
        pausedEmbeds: (await boards.embeds()).flatMap(({ id, board, name, isPaused }) =>
          isPaused ? { id, board, name } : [],
        ),
      }
    },
    notices(): OwnDataNotices {
      const rollback = rollbacks.current()
      return {
        rollback: rollback && { to: rollback.to },
        hasLostSecrets: missingSecrets().length > 0,
        ...(nightly.isIncomplete() && { needsBackupPassword: true }),
        ...(nightly.isPasswordOutdated() && { isBackupPasswordOutdated: true }),
      }
    },
    /** A backup command that was killed leaves its copy of the database. */
    removeAbandonedFolders: () => removeAbandonedWorkDirectories(dataDir),
    dismissLostSecrets: () => lostSetting.save(null),
    /** Rule input about Steward's own data. Returns the same object until something changes. */
    ruleInput(): InternalRuleInput['ownData'] {
      const value = {
        fullFolder: isDiskFull ? dataDir : null,
        backupFailure: nightly.failure()?.message ?? null,
        rolledBackAt: rollbacks.current()?.at ?? null,
      }
      if (JSON.stringify(value) === JSON.stringify(input?.value) && input) return input
      return (input = { value, readAt: unixSeconds(clock), call: 'seen by Steward' })
    },
    async check(): Promise<void> {
      await disk.check()
      isDiskFull = disk.isFull()
      if (isDiskFull) return
      await checkRollback()
      // A secret that is removed on purpose later must not count as lost again.
      if ((await lostSetting.read()) !== null && missingSecrets().length === 0) await lostSetting.save(null)
    },
  }
}

export type OwnDataServices = Awaited<ReturnType<typeof createOwnDataServices>>
