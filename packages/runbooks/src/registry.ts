import { adHocBatch } from './ad-hoc-batch.ts'
import { backupNote, backupProtect } from './backup-file/attributes.ts'
import { backupDelete } from './backup-file/delete.ts'
import { backupProtectFormer } from './backup-file/protect-former.ts'
import { backupPrune } from './backup-file/prune.ts'
import { backupJobAddGuest } from './backup-job/add-guest.ts'
import { backupJobCreate } from './backup-job/create.ts'
import { backupJobEdit } from './backup-job/edit.ts'
import { backupJobPause } from './backup-job/pause.ts'
import { backupJobRemove } from './backup-job/remove.ts'
import { backupJobRun } from './backup-job/run.ts'
import { corosyncEdit } from './cluster/corosync.ts'
import { clusterCreate, membershipLock } from './cluster/create.ts'
import { clusterJoin } from './cluster/join.ts'
import { qdeviceRemove, qdeviceSetup } from './cluster/qdevice.ts'
import type { Runbook } from './define-runbook.ts'
import { guestDesiredState } from './desired-state/guest.ts'
import { guestsDesiredState } from './desired-state/guests.ts'
import { diskImport } from './disk-import/import.ts'
import { guestUpdateCheck } from './guest-update/check-for-updates.ts'
import { guestUpdateCleanUp } from './guest-update/clean-up.ts'
import { guestsUpdate } from './guest-update/update-many.ts'
import { guestUpdate } from './guest-update/update.ts'
import { guestBackup } from './guest/backup/backup.ts'
import { guestRestore } from './guest/backup/restore.ts'
import { backupRestore } from './guest/backup/restore-backup.ts'
import { guestClone } from './guest/clone/clone.ts'
import { guestClones } from './guest/clone/clones.ts'
import { guestLikeTemplate } from './guest/clone/like-template.ts'
import { guestAgent } from './guest/config/agent.ts'
import { guestBootOrder } from './guest/config/boot-order.ts'
import { guestCloudInitCustom } from './guest/config/cloud-init-custom.ts'
import { guestCloudInitMove } from './guest/config/move-cloud-init-drive.ts'
import { guestCloudInit } from './guest/config/cloud-init.ts'
import { guestCloudInitSettings } from './guest/config/cloud-init-settings.ts'
import { guestConfig } from './guest/config/config.ts'
import { guestCpuLimit } from './guest/config/cpu-limit.ts'
import { guestDiskGrow } from './guest/config/disk.ts'
import { guestFix } from './guest/config/fix.ts'
import { guestNotes } from './guest/config/notes.ts'
import { guestRevert } from './guest/config/revert.ts'
import { guestWebPage } from './guest/config/web-page.ts'
import { guestDelete } from './guest/delete.ts'
import { guestMigrate } from './guest/migrate/migrate.ts'
import { guestClearLock } from './guest/power/clear-lock.ts'
import { guestEndTask } from './guest/power/end-task.ts'
import { guestForceStop } from './guest/power/force-stop.ts'
import { resources } from './lists/resources.ts'
import { haClearError } from './repair/ha-error.ts'
import { guestDiscardHibernation } from './guest/power/hibernation.ts'
import { guestPower } from './guest/power/power.ts'
import { guestRepairStart } from './guest/power/repair-start.ts'
import { guestSnapshotKeep } from './guest/snapshot/keep.ts'
import { guestRollback } from './guest/snapshot/rollback.ts'
import { guestSnapshotRotate } from './guest/snapshot/rotate.ts'
import { guestSnapshot, guestSnapshotDelete } from './guest/snapshot/snapshot.ts'
import { guestDiskAdd } from './hardware/add-disk.ts'
import { guestCd } from './hardware/cd.ts'
import { guestDeviceAdd, guestDeviceRemove } from './hardware/device.ts'
import { guestDiskMove } from './hardware/move-disk.ts'
import { guestNetwork, guestNetworkRemove } from './hardware/network.ts'
import { guestDiskAttach, guestDiskDelete, guestDiskDetach } from './hardware/remove-disk.ts'
import { nodeAddress } from './network/address.ts'
import { networkApply, networkDiscard } from './network/apply.ts'
import { networkEdit, networkRemove } from './network/change.ts'
import { networkBond, networkBridge, networkVlan } from './network/create.ts'
import { networkRescan } from './network/rescan.ts'
import { containerCreate } from './new-guest/container.ts'
import { vmCreate } from './new-guest/vm.ts'
import { nodeDrain, nodeRefill } from './node/drain.ts'
import { nodeEndTask } from './node/end-task.ts'
import { nodeMaintenance } from './node/maintenance.ts'
import { nodeNotes } from './node/notes.ts'
import { nodePower } from './node/power.ts'
import { nodeFreeRepositories } from './node/repositories.ts'
import { nodeRetire } from './node/retire.ts'
import { nodeStartService } from './node/service.ts'
import { pveNotifications } from './notifications/connect.ts'
import { backupTmpdir } from './remedies/backup-tmpdir.ts'
import { certificateRenew } from './remedies/certificate.ts'
import { storageMount } from './remedies/storage-mount.ts'
import { networkInterfaceUp } from './remedies/interface-up.ts'
import { journalAccess } from './remedies/journal-access.ts'
import { networkOffloadingOff } from './remedies/offloading.ts'
import { guestOwnAddress } from './remedies/own-address.ts'
import { guestSecureBootCertificates } from './remedies/secure-boot.ts'
import { nodeStartDelay } from './remedies/start-delay.ts'
import { corosyncRepair } from './repair/corosync.ts'
import { guestDiscard } from './repair/discard.ts'
import { clusterExpected } from './repair/expected-votes.ts'
import { nodeDirectoryRemove } from './repair/remove-directory.ts'
import { nodeRemove } from './repair/remove-node.ts'
import { guestRestoreElsewhere } from './repair/restore-elsewhere.ts'
import { nodeStartElsewhere } from './repair/start-all-elsewhere.ts'
import { guestStartElsewhere } from './repair/start-elsewhere.ts'
import { clusterWake, nodeWake } from './repair/wake.ts'
import { replicationCreate } from './replication/create.ts'
import { replicationRemove } from './replication/remove.ts'
import { replicationEdit } from './replication/resource.ts'
import { replicationRun } from './replication/run.ts'
import { formRunbooksOf } from './resource/form-runbooks.ts'
import { restoreTest } from './restore-test/restore-test.ts'
import { accessRevert } from './revert/access.ts'
import { networkRevert } from './revert/network.ts'
import { settingsRevert } from './revert/settings.ts'
import { savePointRemove } from './save-point/remove.ts'
import { savePointRollback } from './save-point/rollback.ts'
import { savePoint } from './save-point/take.ts'
import { guestBindMount } from './settings/bind-mount.ts'
import { guestContainerDevice } from './settings/container-device.ts'
import { guestDiskOptions } from './settings/disk-options.ts'
import { guestFeatures } from './settings/features.ts'
import { guestHa } from './settings/ha.ts'
import { guestPool } from './settings/pool.ts'
import { guestSystemDrive } from './settings/system-drive.ts'
import { withReboot } from './settings/with-reboot.ts'
import { containerFsck } from './space/container-fsck.ts'
import { freeSpace } from './space/free-space.ts'
import { guestGrowFilesystem } from './space/grow-filesystem.ts'
import { thinPoolRepair } from './space/thin-pool-repair.ts'
import { storageContent } from './storage/allow.ts'
import { storageAdd } from './storage/config/add.ts'
import { storageEdit } from './storage/config/edit.ts'
import { storageRemove } from './storage/config/remove.ts'
import { storageFileDelete } from './storage/delete-file.ts'
import { storageDownload } from './storage/download.ts'
import { templateCreate } from './template/create.ts'
import { templateFromGuest } from './template/from-guest.ts'
import { templateTest } from './template/test-clone.ts'
import type { Json } from './text.ts'
import { clusterUpdate } from './updates/cluster.ts'
import { nodeUpdate } from './updates/node.ts'
import { nodesAndGuestsUpdate } from './updates/nodes-and-guests.ts'
import { packagesRefresh } from './updates/refresh.ts'

/** All runbooks except the one for ad-hoc batches. */
export const runbooks: readonly Runbook[] = [
  ...resources.flatMap(formRunbooksOf),
  guestPower,
  guestForceStop,
  guestClearLock,
  guestSnapshot,
  guestRollback,
  guestSnapshotKeep,
  guestSnapshotDelete,
  guestSnapshotRotate,
  savePoint,
  savePointRollback,
  savePointRemove,
  guestBackup,
  backupJobCreate,
  backupJobEdit,
  backupJobPause,
  backupJobAddGuest,
  backupJobRun,
  backupJobRemove,
  backupProtect,
  backupProtectFormer,
  backupNote,
  backupDelete,
  backupPrune,
  pveNotifications,
  guestMigrate,
  withReboot(guestConfig),
  withReboot(guestFeatures),
  withReboot(guestBindMount),
  withReboot(guestContainerDevice),
  withReboot(guestDiskOptions),
  withReboot(guestSystemDrive),
  guestPool,
  guestHa,
  guestRevert,
  settingsRevert,
  accessRevert,
  networkRevert,
  guestCpuLimit,
  guestRepairStart,
  guestNotes,
  guestWebPage,
  nodeNotes,
  guestDesiredState,
  guestsDesiredState,
  guestDiskGrow,
  guestDiskAdd,
  guestDiskMove,
  guestDiskDetach,
  guestDiskAttach,
  guestDiskDelete,
  guestCd,
  guestNetwork,
  guestNetworkRemove,
  withReboot(guestDeviceAdd),
  guestDeviceRemove,
  guestClone,
  guestClones,
  guestDelete,
  guestEndTask,
  guestDiscardHibernation,
  guestAgent,
  guestCloudInit,
  guestCloudInitCustom,
  guestCloudInitMove,
  withReboot(guestCloudInitSettings),
  guestBootOrder,
  guestLikeTemplate,
  guestFix,
  haClearError,
  nodePower,
  nodeMaintenance,
  nodeDrain,
  nodeRefill,
  nodeRetire,
  nodeEndTask,
  nodeStartService,
  nodeFreeRepositories,
  packagesRefresh,
  nodeUpdate,
  clusterUpdate,
  networkBridge,
  networkBond,
  networkVlan,
  networkEdit,
  networkRemove,
  networkApply,
  networkDiscard,
  nodeAddress,
  guestStartElsewhere,
  nodeStartElsewhere,
  guestRestore,
  backupRestore,
  restoreTest,
  guestUpdateCheck,
  guestUpdate,
  guestsUpdate,
  nodesAndGuestsUpdate,
  guestUpdateCleanUp,
  guestRestoreElsewhere,
  clusterExpected,
  corosyncEdit,
  corosyncRepair,
  nodeRemove,
  nodeWake,
  clusterWake,
  networkRescan,
  nodeDirectoryRemove,
  guestDiscard,
  storageContent,
  storageDownload,
  storageFileDelete,
  freeSpace,
  guestGrowFilesystem,
  containerFsck,
  thinPoolRepair,
  certificateRenew,
  backupTmpdir,
  guestOwnAddress,
  guestSecureBootCertificates,
  nodeStartDelay,
  networkInterfaceUp,
  storageMount,
  networkOffloadingOff,
  journalAccess,
  storageAdd,
  storageEdit,
  storageRemove,
  replicationCreate,
  replicationEdit,
  replicationRun,
  replicationRemove,
  templateCreate,
  templateTest,
  diskImport,
  vmCreate,
  containerCreate,
  templateFromGuest,
  clusterCreate,
  clusterJoin,
  qdeviceSetup,
  qdeviceRemove,
]

const byId = new Map<string, Runbook>([...runbooks, adHocBatch].map((book) => [book.id, book]))
export const findRunbook = (id: string): Runbook | null => byId.get(id) ?? null

/** Whether a run changes votes or members. These are rarely polled, so they are read again after such a run. */
export function changesMembership({ runbook, input }: { runbook: string; input: Json }): boolean {
  const { kind, id } = findRunbook(runbook)?.subject(input) ?? {}
  return kind === membershipLock.kind && id === membershipLock.id
}
