import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { requireAllPrivileges } from './wide-access.ts'

type Deps = { requestAuth: RequestAuth; ownData: OwnDataServices; auditSettings: SettingsAuditor }
type Names = 'readOwnData' | 'saveNightlyBackup' | 'runNightlyBackup' | 'dismissDataNotice' | 'replaceKey'

export const ownDataHandlers = ({ requestAuth, ownData, auditSettings }: Deps): Pick<Handlers, Names> => ({
  readOwnData(_args, { request }) {
    requestAuth.requireAllSettings(request)
    return ownData.read()
  },
  async saveNightlyBackup({ body: { password } }, { request }) {
    const actor = requestAuth.requireAllSettings(request)
    await ownData.nightly.setPassword(
      password === null ? null : { password, isComplete: (await requireAllPrivileges(requestAuth, request)).isRoot },
    )
    await auditSettings(password === null ? 'nightly-backup-disabled' : 'nightly-backup-set', actor, '')
    return ownData.read()
  },
  async runNightlyBackup(_args, { request }) {
    requestAuth.requireAllSettings(request)
    await ownData.nightly.runNow()
    return ownData.read()
  },
  async dismissDataNotice({ params }, { request }) {
    requestAuth.requireAllSettings(request)
    await (params.notice === 'rollback' ? ownData.rollbacks.dismiss() : ownData.dismissLostSecrets())
    return { ok: true }
  },
  // While the key is missing, own-data/key-recovery.ts handles this route instead.
  replaceKey(_args, { request }) {
    requestAuth.require(request)
    throw new AppError('not-found', 'Steward has its key, so there is nothing to replace.')
  },
})
