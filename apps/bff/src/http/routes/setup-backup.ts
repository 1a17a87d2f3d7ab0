import { join } from 'node:path'
import { unescape } from 'node:querystring'
import { backupPasswordHeader, routes } from '@steward/contracts'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import PQueue from 'p-queue'
import type { Config } from '../../config.ts'
import { BackupRefused } from '../../data/store/backup/backup-file.ts'
import { prepareRestore } from '../../data/store/backup/restore.ts'
import { withWorkDirectory } from '../../data/store/backup/work-directory.ts'
import { writePrivateFile } from '../../data/store/files.ts'
import { AppError } from '../../runtime/app-error.ts'
import { generateAccessCode } from '../../users/sessions/codes.ts'
import type { SetupGate } from '../../users/sessions/setup-gate.ts'
import type { RequestAuth } from './auth.ts'

/** Stops the server, replaces its data, and starts it again with this code for a read-only session. */
export type Restart = (replaceData: () => Promise<unknown>, accessCode: string) => Promise<void>

type Deps = { config: Config; requestAuth: RequestAuth; setupGate: SetupGate; restart?: Restart }

/** Lets a new Steward begin from a backup. Nothing is replaced until the whole file has been checked. */
export async function installSetupBackupRoute(
  app: FastifyInstance,
  { config, requestAuth, setupGate, restart }: Deps,
): Promise<void> {
  const uploads = new PQueue({ concurrency: 1 })
  let isRestarting = false

  function assertInSetup(request: FastifyRequest): Restart {
    requestAuth.requireSettings(request, null)
    if (!setupGate.needed()) requestAuth.requireAllSettings(request)
    if (!setupGate.needed() || isRestarting || !restart)
      throw new AppError('setup-done', 'Steward is already set up. Restore the backup with "steward restore".')
    return restart
  }

  async function receive(request: FastifyRequest, directory: string) {
    const file = join(directory, 'upload')
    await writePrivateFile(file, request.raw)
    const passwords = async () => [unescape(String(request.headers[backupPasswordHeader] ?? ''))]
    try {
      return await prepareRestore(config, join(directory, 'steward.db'), { file, passwords, isForSetup: true })
    } catch (error) {
      if (!(error instanceof BackupRefused)) throw error
      throw new AppError('bad-input', error.message.replace(file, 'The file'), {
        reason: { key: `backup-${error.reason}` },
      })
    }
  }

  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('*', (_request, payload, done) => done(null, payload))
    scope.put(routes.setUpFromBackup.path, async (request, reply) => {
      assertInSetup(request)
      await uploads.add(() =>
        withWorkDirectory(config.dataDir, async (directory) => {
          const replaceData = await receive(request, directory)
          const restartWith = assertInSetup(request)
          isRestarting = true
          const code = generateAccessCode()
          try {
            await reply.send({ code })
          } finally {
            await restartWith(replaceData, code)
          }
        }),
      )
    })
  })
}
