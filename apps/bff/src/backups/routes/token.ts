import type { FastifyRequest } from 'fastify'
import { type RequestAuth, signedInActor } from '../../http/routes/auth.ts'
import type { Runs } from '../../wiring/run-services.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'
import { toAuditCalls } from '../../tokens/own-tokens.ts'

type Deps = { requestAuth: RequestAuth; runs: Pick<Runs, 'backupToken'>; auditSettings: SettingsAuditor }
type Names = 'readBackupToken' | 'createBackupToken' | 'removeBackupToken'

export function backupTokenHandlers({
  requestAuth,
  runs: { backupToken },
  auditSettings,
}: Deps): Pick<Handlers, Names> {
  function adminOf(request: FastifyRequest, cluster: string) {
    requestAuth.requireSettings(request, cluster)
    return signedInActor(requestAuth, request, cluster)
  }

  async function change(action: 'create' | 'remove', request: FastifyRequest, cluster: string) {
    const admin = adminOf(request, cluster)
    const before = backupToken.idIn(cluster)
    const reply = await backupToken[action](admin)
    await auditSettings(`backup-token-${action}d`, admin, before ?? backupToken.idIn(cluster) ?? '', {
      cluster,
      calls: toAuditCalls(reply.results),
      outcome: reply.ok ? 'done' : 'failed',
    })
    return reply
  }

  return {
    readBackupToken: ({ params }, { request }) => backupToken.read(adminOf(request, params.cluster)),
    createBackupToken: ({ params }, { request }) => change('create', request, params.cluster),
    removeBackupToken: ({ params }, { request }) => change('remove', request, params.cluster),
  }
}
