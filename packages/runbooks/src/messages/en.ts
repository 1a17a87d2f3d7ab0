import { access } from './en/access.ts'
import { attachments } from './en/attachments.ts'
import { unprivileged } from './en/unprivileged.ts'
import { backup } from './en/backup.ts'
import { many } from './en/batch.ts'
import { clone } from './en/clone.ts'
import { cluster } from './en/cluster.ts'
import { clusterShutdown } from './en/cluster-shutdown.ts'
import { config } from './en/config.ts'
import { wanted } from './en/desired-state.ts'
import { disks } from './en/disks.ts'
import { engine } from './en/engine.ts'
import { exported } from './en/export.ts'
import { fields } from './en/fields.ts'
import { firewall } from './en/firewall.ts'
import { fixes } from './en/fixes.ts'
import { applicationRestart } from './en/application-restart.ts'
import { application } from './en/application.ts'
import { guestUpdate } from './en/guest-update.ts'
import { system } from './en/system.ts'
import { ha } from './en/ha.ts'
import { hardware } from './en/hardware.ts'
import { imported } from './en/import.ts'
import { lock } from './en/lock.ts'
import { migrate } from './en/migrate.ts'
import { network } from './en/network.ts'
import { newGuest } from './en/new-guest.ts'
import { node } from './en/node.ts'
import { notify } from './en/notify.ts'
import { outcomes } from './en/outcomes.ts'
import { plan } from './en/plan.ts'
import { power } from './en/power.ts'
import { rebuild } from './en/rebuild.ts'
import { remedies } from './en/remedies.ts'
import { removal } from './en/removal.ts'
import { repair } from './en/repair.ts'
import { replication } from './en/replication.ts'
import { resources } from './en/resources.ts'
import { restoreTest } from './en/restore-test.ts'
import { revert } from './en/revert.ts'
import { safety } from './en/safety.ts'
import { schedule } from './en/schedule.ts'
import { setting } from './en/setting.ts'
import { snapshot } from './en/snapshot.ts'
import { snippet } from './en/snippet.ts'
import { space } from './en/space.ts'
import { storage } from './en/storage.ts'
import { storageConfig } from './en/storage-config.ts'
import { template } from './en/template.ts'
import { update } from './en/update.ts'

/** The messages of runs, as `runs:<runbook>.<name>`. Those that all runs share are `runs:engine.*`. */
export const en = {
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
