import { createSshSetupService, type SshSetupService } from '../channel/setup/service.ts'
import type { Runs } from './run-services.ts'
import { createUpdateTaskService, type UpdateTaskService } from '../update-tasks/service.ts'
import { jsonSetting } from '../data/store/tables/settings.ts'
import { sshAccessStore } from '../data/store/tables/ssh-access.ts'
import type { Core } from './core.ts'
import type { Later } from './deps.ts'

/** The services that complete Steward's own access to a cluster, at first and after an update. */
export async function wireSetup(core: Core, runs: Runs, later: Later) {
  const { database, ownData, seal } = core
  const sshSetup: SshSetupService = createSshSetupService({
    ...core,
    store: sshAccessStore(database, seal),
    async onFinished(cluster) {
      await runs.refreshSshObstacles(cluster)
      await updateTasks.check(cluster)
    },
  })
  const updateTasks: UpdateTaskService = await createUpdateTaskService({
    ...core,
    runs,
    sshSetup,
    lastResults: jsonSetting(database, 'update-tasks'),
    needsBackupPassword: (cluster) => cluster === later.registry().first() && ownData.nightly.isPasswordOutdated(),
  })
  return { sshSetup, updateTasks }
}
