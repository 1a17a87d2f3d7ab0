import type { OwnData, OwnDataNotices } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import { findOwnLocation } from '../../changes/runs/reader/own-location.ts'
import type { Config } from '../../config.ts'
import { installationOf, restoreCommandLine } from '../../installation.ts'
import type { Cluster } from '../../pve/clusters/cluster.ts'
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
import { createNightlyBackups } from './nightly-backup.ts'
import { restoreSteps } from './restore-steps.ts'
import { createRollbackDetector, withoutPairedDevices } from './rollback-detector.ts'

type Deps = {
  config: Config
  clock: Clock
  log: Log
  database: Database
  seal: SecretCipher
  note: SettingsAuditor
  unpairDevices: () => Promise<string[]>
  /** A function, because the cluster registry is created after this service. */
  clusters: () => readonly Cluster[]
}

/**
 * Creates the services that protect Steward's own data: disk monitoring, backups, and detection of rollbacks and lost
 * secrets.
 */
export async function createOwnDataServices(deps: Deps) {
  const { config, clock, database, clusters } = deps
  const { dataDir } = config
  const disk = createDiskMonitor({ ...deps, dataDir })
  const nightly = await createNightlyBackups(deps)
  const rollbacks = await createRollbackDetector(deps)
  const lostSetting = jsonSetting(database, lostSecretsKey)
  const missingSecrets = () => lostSecrets(sqliteConnectionOf(database))
  let input: InternalRuleInput['ownData'] | null = null
  let isDiskFull = disk.isFull()

  /** The VMID of the container that Steward runs in, if it belongs to a connected cluster. */
  function ownContainer(): number | null {
    for (const poller of clusters().flatMap((cluster) => cluster.sharedPoller() ?? [])) {
      const { vmid } = findOwnLocation(poller)
      if (poller.clusterState().guests.get(String(vmid))?.kind === 'lxc') return vmid
    }
    return null
  }

  async function checkTasks(cluster: Cluster) {
    const poller = cluster.sharedPoller()
    if (!poller?.status().parts.some(({ part, readAt }) => part === 'tasks' && readAt !== null)) return
    await rollbacks.checkTasks({
      id: cluster.record.id,
      tasks: [...poller.clusterState().tasks.values()],
      ownVmid: findOwnLocation(poller).vmid,
    })
  }

  return {
    disk,
    nightly,
    rollbacks,
    async read(): Promise<OwnData> {
      const status = await nightly.read()
      const { kind } = installationOf(false, config)
      const context = { kind, command: restoreCommandLine(dataDir), container: kind === 'lxc' ? ownContainer() : null }
      const downloadName = backupFileName(clock.now())
      const [newest] = status.copies
      const rollback = rollbacks.current()
      const devices = rollback ? await householdBoardStore(database, deps.seal).devices() : []
      const paired = devices.flatMap(({ board, name }) => (board === null ? [] : [name]))
      return {
        nightly: status,
        restore: {
          download: restoreSteps(context, { name: downloadName, directory: null }),
          nightly: newest ? restoreSteps(context, { name: newest.name, directory: status.folder }) : [],
        },
        rollback: rollback && withoutPairedDevices(rollback, paired),
        lostSecrets: missingSecrets(),
      }
    },
    notices(): OwnDataNotices {
      const rollback = rollbacks.current()
      return { rollback: rollback && { to: rollback.to }, hasLostSecrets: missingSecrets().length > 0 }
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
      for (const cluster of clusters()) await checkTasks(cluster)
      // A secret that is removed on purpose later must not count as lost again.
      if ((await lostSetting.read()) !== null && missingSecrets().length === 0) await lostSetting.save(null)
    },
  }
}

export type OwnDataServices = Awaited<ReturnType<typeof createOwnDataServices>>
