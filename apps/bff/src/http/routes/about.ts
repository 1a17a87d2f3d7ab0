import { createReadStream, rmSync, statSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { backupPath, type AboutInfo } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { BackupDownloads } from '../../data/store/backup/backup-downloads.ts'
import { backupFileName } from '../../data/store/backup/write-backup.ts'
import type { Database } from '../../data/store/database.ts'
import { writeOrDefer } from '../../data/store/deferred-writes.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { installationOf, restoreCommandLine, type StartupSettings } from '../../installation.ts'
import type { ReleaseChecker } from '../../outbound/internet/releases.ts'
import type { Clock } from '../../runtime/clock.ts'
import { build, version } from '../../version.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { requireAllPrivileges } from './wide-access.ts'

type Deps = {
  requestAuth: RequestAuth
  backups: BackupDownloads
  releases: ReleaseChecker
  config: StartupSettings
  isDemo: boolean
  auditSettings: SettingsAuditor
  clock: Clock
  database: Database
}

export function aboutHandlers({
  requestAuth,
  backups,
  releases,
  config,
  isDemo,
  auditSettings,
  database,
}: Deps): Pick<Handlers, 'readAbout' | 'saveReleaseFeed' | 'makeBackup'> {
  const { dataDir } = config
  const sizeOf = (file: string) => statSync(join(dataDir, file), { throwIfNoEntry: false })?.size ?? 0
  const startedAt = Math.floor(Date.now() / 1000 - process.uptime())
  let last = { at: performance.now(), used: process.cpuUsage() }
  let cpu = 0
  function load(): number {
    const at = performance.now()
    // Reuses the last value if the interval since then is too short to measure.
    if (at - last.at < 2000) return cpu
    const { user, system } = process.cpuUsage(last.used)
    cpu = (user + system) / 1000 / (at - last.at)
    last = { at, used: process.cpuUsage() }
    return cpu
  }
  return {
    async readAbout(_args, { request }): Promise<AboutInfo> {
      requestAuth.requireAllSettings(request)
      const { bavail, bsize } = await statfs(dataDir)
      return {
        version,
        build: build?.stamp ?? null,
        committedAt: build?.committedAt ?? null,
        installation: installationOf(isDemo, config),
        node: process.versions.node,
        startedAt,
        cpu: load(),
        memoryBytes: process.memoryUsage.rss(),
        databaseBytes: sizeOf('steward.db') + sizeOf('steward.db-wal'),
        freeBytes: bavail * bsize,
        dataDir,
        restore: restoreCommandLine(dataDir),
        releases: releases.read(),
      }
    },
    saveReleaseFeed({ body }, { request }) {
      return releases.save(body, requestAuth.requireAllSettings(request))
    },
    async makeBackup({ body }, { request }) {
      const actor = await requireAllPrivileges(requestAuth, request)
      const made = await backups.make({ password: body.password, isComplete: actor.isRoot })
      await writeOrDefer(database, `backup/${made.id}`, () =>
        auditSettings('backup-made', actor, `${made.bytes} bytes`),
      )
      return made
    },
  }
}

/** Serves a backup as a download, and then deletes it. */
export function installBackupRoute(
  app: FastifyInstance,
  {
    requestAuth,
    backups,
    clock,
    ownData,
  }: Pick<Deps, 'requestAuth' | 'backups' | 'clock'> & { ownData: OwnDataServices },
) {
  app.get<{ Params: { id: string } }>(backupPath(':id'), async (request, reply) => {
    await requireAllPrivileges(requestAuth, request)
    const file = backups.find(request.params.id)
    if (file === null)
      throw new AppError('not-found', 'This backup has already been downloaded. Create another one.', {
        reason: { key: 'backup-downloaded' },
      })
    const stream = createReadStream(file)
    stream.once('end', () => void ownData.noteDownload().catch((error: unknown) => request.log.error(error)))
    stream.once('close', () => rmSync(file, { force: true }))
    return reply
      .type('application/octet-stream')
      .header('content-length', statSync(file).size)
      .header('content-disposition', `attachment; filename="${backupFileName(clock.now())}"`)
      .send(stream)
  })
}
