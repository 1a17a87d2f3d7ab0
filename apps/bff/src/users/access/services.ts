import { createAccessChanges } from './access-changes.ts'
import { createAccountMonitor } from './account-monitor.ts'
import { createPermissionRefresher } from './permission-refresher.ts'
import { createRevocation } from './revocation.ts'

type Deps = Parameters<typeof createPermissionRefresher>[0] &
  Parameters<typeof createRevocation>[0] &
  Omit<Parameters<typeof createAccountMonitor>[0], 'revocation'> &
  Pick<Parameters<typeof createAccessChanges>[0], 'sessions' | 'scripts'>

/** Creates the services that keep users' access in sync with PVE. */
export function createAccessServices(deps: Deps) {
  const access = createPermissionRefresher(deps)
  const revocation = createRevocation(deps)
  const accounts = createAccountMonitor({ ...deps, revocation })
  return { access, revocation, accounts, accessChanges: createAccessChanges({ ...deps, access, revocation, accounts }) }
}
