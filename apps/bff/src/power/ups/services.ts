import type { PowerCut } from '@steward/runbooks'
import type { Database } from '../../data/store/database.ts'
import { upsStore } from '../../data/store/tables/ups.ts'
import { createAutomaticRuns, unfinishedShutdownOf } from './automatic-runs.ts'
import { createUpsMonitor } from './monitor.ts'
import { createUpsService } from './service.ts'

type Deps = Parameters<typeof createAutomaticRuns>[0] &
  Omit<Parameters<typeof createUpsMonitor>[0], 'store' | 'runs'> &
  Pick<Parameters<typeof createUpsService>[0], 'auditSettings'> & { database: Database }

/** Creates the services that read a UPS, and shut everything down when its power fails. */
export async function createUpsServices(deps: Deps) {
  const runs = createAutomaticRuns(deps)
  const monitor = await createUpsMonitor({ ...deps, runs, store: upsStore(deps.database) })
  return {
    automaticRuns: runs,
    upsMonitor: monitor,
    ups: createUpsService({ ...deps, runs, monitor }),
    powerCutFor: (cluster: string, user: string): PowerCut | null =>
      monitor.stored(cluster)?.automatic?.token === user
        ? {
            keepsNodesOn: monitor.keepsNodesOn(cluster),
            previous: unfinishedShutdownOf(deps.executor, cluster)?.facts ?? null,
          }
        : null,
  }
}
