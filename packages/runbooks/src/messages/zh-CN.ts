import { access } from './zh-CN/access.ts'
import { attachments } from './zh-CN/attachments.ts'
import { unprivileged } from './zh-CN/unprivileged.ts'
import { backup } from './zh-CN/backup.ts'
import { many } from './zh-CN/batch.ts'
import { clone } from './zh-CN/clone.ts'
import { cluster } from './zh-CN/cluster.ts'
import { clusterShutdown } from './zh-CN/cluster-shutdown.ts'
import { config } from './zh-CN/config.ts'
import { wanted } from './zh-CN/desired-state.ts'
import { disks } from './zh-CN/disks.ts'
import { engine } from './zh-CN/engine.ts'
import { exported } from './zh-CN/export.ts'
import { fields } from './zh-CN/fields.ts'
import { firewall } from './zh-CN/firewall.ts'
import { fixes } from './zh-CN/fixes.ts'
import { applicationRestart } from './zh-CN/application-restart.ts'
import { application } from './zh-CN/application.ts'
import { guestUpdate } from './zh-CN/guest-update.ts'
import { system } from './zh-CN/system.ts'
import { ha } from './zh-CN/ha.ts'
import { hardware } from './zh-CN/hardware.ts'
import { imported } from './zh-CN/import.ts'
import { lock } from './zh-CN/lock.ts'
import { migrate } from './zh-CN/migrate.ts'
import { network } from './zh-CN/network.ts'
import { newGuest } from './zh-CN/new-guest.ts'
import { node } from './zh-CN/node.ts'
import { notify } from './zh-CN/notify.ts'
import { outcomes } from './zh-CN/outcomes.ts'
import { plan } from './zh-CN/plan.ts'
import { power } from './zh-CN/power.ts'
import { rebuild } from './zh-CN/rebuild.ts'
import { remedies } from './zh-CN/remedies.ts'
import { removal } from './zh-CN/removal.ts'
import { repair } from './zh-CN/repair.ts'
import { replication } from './zh-CN/replication.ts'
import { resources } from './zh-CN/resources.ts'
import { restoreTest } from './zh-CN/restore-test.ts'
import { revert } from './zh-CN/revert.ts'
import { safety } from './zh-CN/safety.ts'
import { schedule } from './zh-CN/schedule.ts'
import { setting } from './zh-CN/setting.ts'
import { snapshot } from './zh-CN/snapshot.ts'
import { snippet } from './zh-CN/snippet.ts'
import { space } from './zh-CN/space.ts'
import { storage } from './zh-CN/storage.ts'
import { storageConfig } from './zh-CN/storage-config.ts'
import { template } from './zh-CN/template.ts'
import { update } from './zh-CN/update.ts'

export const zhCN = {
  runs: {
    ...engine,
    ...clone,
    ...cluster,
    ...clusterShutdown,
    ...many,
    ...outcomes,
    ...plan,
    ...power,
    ...lock,
    ...rebuild,
    ...remedies,
    ...removal,
    ...config,
    ...setting,
    ...migrate,
    ...backup,
    ...restoreTest,
    ...guestUpdate,
    ...application,
    ...applicationRestart,
    ...schedule,
    ...snapshot,
    ...snippet,
    ...firewall,
    ...fixes,
    ...network,
    ...node,
    ...revert,
    ...access,
    ...repair,
    ...exported,
    ...imported,
    ...safety,
    ...space,
    ...disks,
    ...storage,
    ...storageConfig,
    ...replication,
    ...resources,
    ...hardware,
    ...unprivileged,
    ...attachments,
    ...system,
    ...ha,
    ...notify,
    ...newGuest,
    ...template,
    ...update,
    ...wanted,
    ...fields,
  },
}
