import type { Runs } from '../../wiring/run-services.ts'
import { readRenumberedGuests } from '../../data/store/renumbered-guests.ts'
import type { BackupHistoryStore } from '../../data/store/tables/backup-history.ts'
import { readBackupHistory } from '../history/read-history.ts'
import type { Clock } from '../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../pve/permissions/visibility.ts'
import { viewerOf, type RequestAuth } from '../../http/routes/auth.ts'
import type { Handlers } from '../../http/routes/register-handlers.ts'

type Deps = { clock: Clock; requestAuth: RequestAuth; runs: Pick<Runs, 'store'>; backupHistory: BackupHistoryStore }

export const backupHandlers = ({
  clock,
  requestAuth,
  runs,
  backupHistory,
}: Deps): Pick<Handlers, 'readBackupHistory'> => ({
  async readBackupHistory({ params, query }, { request }) {
    const { cluster, clusterView, user, auth } = await viewerOf(requestAuth, request, params.cluster)
    const { id } = cluster.record
    const permissions = cluster.userAccess.get(user)?.permissions ?? {}
    const api = query.fresh && auth ? cluster.api(auth) : null
    return readBackupHistory({
      clock,
      store: backupHistory,
      cluster: id,
      clusterView,
      user,
      may: (path, privilege) => hasPrivilegeAt(permissions, path, privilege),
      api,
      ...(query.vmid !== undefined && { vmid: Number(query.vmid) }),
      renumbered: api ? await readRenumberedGuests(runs.store, id) : [],
    })
  },
})
