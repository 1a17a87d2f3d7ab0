import type { HistoryKeeper } from '../../changes/runs/history.ts'
import type { OwnDataServices } from '../../data/own-data/services.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'
import { requireAllPrivileges } from './wide-access.ts'

type Deps = {
  requestAuth: RequestAuth
  ownData: OwnDataServices
  auditSettings: SettingsAuditor
  runs: { history: HistoryKeeper }
}
type Names =
  | 'readOwnData'
  | 'saveNightlyBackup'
  | 'runNightlyBackup'
  | 'dismissDataNotice'
  | 'replaceKey'
  | 'readHistoryLimit'
  | 'saveHistoryLimit'

export const ownDataHandlers = ({ requestAuth, ownData, auditSettings, runs }: Deps): Pick<Handlers, Names> => ({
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
  async readHistoryLimit(_args, { request }) {
    requestAuth.requireAllSettings(request)
    return { days: await runs.history.keptDays.read() }
  },
  async saveHistoryLimit({ body }, { request }) {
    const actor = requestAuth.requireAllSettings(request)
    // It deletes runs that an administrator without all privileges may not even see.
    await requireAllPrivileges(requestAuth, request)
    await runs.history.keptDays.save(body.days)
    await auditSettings('history-limit-set', actor, body.days === null ? '' : `${body.days} d`)
    return body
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
