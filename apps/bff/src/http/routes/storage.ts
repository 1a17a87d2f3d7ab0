import { Readable } from 'node:stream'
import { routes } from '@steward/contracts'
import { contract, type HandlerArgs } from '@steward/contracts/schemas'
import { downloadBackupFile } from '@steward/pve-client'
import type { FastifyInstance } from 'fastify'
import { readNodeDisks, refreshDiskHealth } from '../../changes/lookups/disks.ts'
import { readSpaceReport, type SpaceReportDeps } from '../../changes/lookups/space-report.ts'
import type { AuditLog } from '../../data/store/tables/audit.ts'
import { connectionTo } from '../../changes/uploads/uploads.ts'
import { createSettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { attachmentHeader, downloadName, listBackupFiles, storageOfVolume } from '../../backups/files/backup-files.ts'
import { createBackupKey } from '../../backups/backup-key.ts'
import { onlyIfComplete } from '../../backups/files/complete-download.ts'
import { scanServer } from '../../pve/lookups/scan-server.ts'
import type { Clock } from '../../runtime/clock.ts'
import { TooManyAttempts } from '../../runtime/app-error.ts'
import { actorOf, credentialsOf, type RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import type { Revocation } from '../../users/access/revocation.ts'

type Deps = { requestAuth: RequestAuth; clock: Clock; audit: AuditLog }
type Names = 'readSpace' | 'readDisks' | 'refreshDiskHealth' | 'scanStorage' | 'createBackupKey' | 'listBackupFiles'

export const storageHandlers = ({
  requestAuth,
  clock,
  history,
  webClient,
  channel,
}: Deps & SpaceReportDeps): Pick<Handlers, Names> => ({
  readSpace: async ({ params: { cluster, node }, query }, { request }) =>
    readSpaceReport(
      await actorOf(requestAuth, request, cluster),
      { node, ...query },
      { clock, history, webClient, channel },
    ),
  readDisks: async ({ params }, { request }) =>
    readNodeDisks(await actorOf(requestAuth, request, params.cluster), params.node, { clock, webClient }),
  async refreshDiskHealth({ params }, { request }) {
    const actor = await actorOf(requestAuth, request, params.cluster)
    await refreshDiskHealth(actor, params.node, clock)
    return readNodeDisks(actor, params.node, { clock, webClient })
  },
  scanStorage({ params, body }, { request }) {
    const { cluster, auth } = requestAuth.ticket(request, params.cluster)
    return scanServer(cluster.api(auth), params.node, body)
  },
  createBackupKey({ params }, { request }) {
    requestAuth.ticket(request, params.cluster)
    return createBackupKey(clock.now())
  },
  async listBackupFiles({ params, query }, { request }) {
    const { cluster, auth } = await credentialsOf(requestAuth, request, params.cluster)
    return listBackupFiles(cluster.api(auth), { node: params.node, ...query })
  },
})

/** Each download uses one of the connections to its node, and a task there. */
const maxDownloads = { perUser: 2, inAll: 4 }

/** Registers the download of a file from a backup, which is streamed and never stored here. */
export function installBackupFileRoute(
  app: FastifyInstance,
  { requestAuth, clock, audit, revocation }: Deps & { revocation: Revocation },
) {
  const auditor = createSettingsAuditor({ clock, audit })
  type Args = HandlerArgs<'downloadBackupFile'>
  const { params, query: querystring } = contract.downloadBackupFile
  const active = new Set<{ user: string }>()
  app.get<{ Params: Args['params']; Querystring: Args['query'] }>(
    routes.downloadBackupFile.path,
    { schema: { params, querystring }, exposeHeadRoute: false },
    async (request, reply) => {
      const { node } = request.params
      const { volume, path } = request.query
      const bytes = request.query.bytes === undefined ? null : Number(request.query.bytes)
      const { cluster, user, auth } = await credentialsOf(requestAuth, request, request.params.cluster)
      const own = [...active].filter((task) => task.user === user)
      if (own.length >= maxDownloads.perUser || active.size >= maxDownloads.inAll)
        throw new TooManyAttempts('Other downloads from backups are still running. Wait until one has ended.')

      const download = { user }
      const ending = new AbortController()
      active.add(download)
      revocation.trackTransfer({ cluster: cluster.record.id, user }, reply.raw)
      reply.raw.once('close', () => {
        active.delete(download)
        ending.abort()
      })
      const source = await downloadBackupFile(cluster.transport, auth, {
        node,
        storage: storageOfVolume(volume),
        volume,
        filepath: path,
        via: connectionTo(cluster, node),
        signal: ending.signal,
      })
      const chunks = onlyIfComplete(source, bytes)
      // Until the first bytes are sent, a failure can still be an ordinary error response.
      const first = await chunks.next()
      await auditor(
        'backup-file-download',
        { user, address: request.ip },
        `${volume} ${JSON.stringify(Buffer.from(path, 'base64').toString('utf8').slice(0, 400))}`,
        { cluster: cluster.record.id },
      )
      async function* all() {
        if (!first.done) yield first.value
        yield* chunks
      }
      if (bytes !== null) reply.header('content-length', bytes)
      return reply
        .type('application/octet-stream')
        .header('content-disposition', attachmentHeader(downloadName(path, bytes === null)))
        .send(Readable.from(all(), { objectMode: false }))
    },
  )
}
