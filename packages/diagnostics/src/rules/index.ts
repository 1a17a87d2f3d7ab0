// Written by `pnpm generate` from the files of this folder.
import type { AnyRule } from '../engine/define-rule.ts'
import { backupFailed } from './backup/backup-failed.ts'
import { backupJobDisabled } from './backup/backup-job-disabled.ts'
import { backupJobMissing } from './backup/backup-job-missing.ts'
import { backupRetentionMissing } from './backup/backup-retention-missing.ts'
import { backupStorageMissing } from './backup/backup-storage-missing.ts'
import { backupVerificationFailed } from './backup/backup-verification-failed.ts'
import { ballooningOverMemory } from './guest/ballooning-over-memory.ts'
import { boardDeviceLocked } from './steward/board-device-locked.ts'
import { bondMemberMissing } from './network/bond-member-missing.ts'
import { bootOrderDeviceMissing } from './guest/disks/boot-order-device-missing.ts'
import { bootOrderWithoutDisk } from './guest/disks/boot-order-without-disk.ts'
import { bridgeMissingOnNode } from './guest/bridge-missing-on-node.ts'
import { bridgePortMissing } from './network/bridge-port-missing.ts'
import { browserNotificationsExpired } from './steward/browser-notifications-expired.ts'
import { cephUnhealthy } from './storage/ceph-unhealthy.ts'
import { certificateExpired } from './certificate/certificate-expired.ts'
import { certificateExpiring } from './certificate/certificate-expiring.ts'
import { cloneUnlikeTemplate } from './guest/clone-unlike-template.ts'
import { cloudInitAddressDuplicate } from './cloud-init/cloud-init-address-duplicate.ts'
import { cloudInitChangesPending } from './cloud-init/cloud-init-changes-pending.ts'
import { cloudInitDiskTiny } from './cloud-init/cloud-init-disk-tiny.ts'
import { cloudInitDriveMissing } from './cloud-init/cloud-init-drive-missing.ts'
import { cloudInitGatewayMissing } from './cloud-init/cloud-init-gateway-missing.ts'
import { cloudInitGatewayOutside } from './cloud-init/cloud-init-gateway-outside.ts'
import { cloudInitGatewayWithDhcp } from './cloud-init/cloud-init-gateway-with-dhcp.ts'
import { cloudInitLoginMissing } from './cloud-init/cloud-init-login-missing.ts'
import { cloudInitNameserverComma } from './cloud-init/cloud-init-nameserver-comma.ts'
import { cloudInitNicUnconfigured } from './cloud-init/cloud-init-nic-unconfigured.ts'
import { cloudInitOnIdeWithOvmf } from './cloud-init/cloud-init-on-ide-with-ovmf.ts'
import { cloudInitSerialMissing } from './cloud-init/cloud-init-serial-missing.ts'
import { cloudInitSnippetLocal } from './cloud-init/cloud-init-snippet-local.ts'
import { cloudInitUpgradeDefault } from './cloud-init/cloud-init-upgrade-default.ts'
import { clusterJoinRunning } from './quorum/cluster-join-running.ts'
import { clusterLinkSingle } from './quorum/cluster-link-single.ts'
import { clusterLinksShareCard } from './quorum/cluster-links-share-card.ts'
import { clusterViewsUnasked } from './quorum/cluster-views-unasked.ts'
import { containerDiskFull } from './guest/disks/container-disk-full.ts'
import { containerMemoryFull } from './guest/container-memory-full.ts'
import { containerMountedLong } from './lock/container-mounted-long.ts'
import { containerPrivileged } from './guest/container-privileged.ts'
import { corosyncAddressForeign } from './quorum/corosync-address-foreign.ts'
import { cpuHostInMixedCluster } from './guest/cpu-host-in-mixed-cluster.ts'
import { cpuKvm64 } from './guest/cpu-kvm64.ts'
import { defaultGatewayTwice } from './network/default-gateway-twice.ts'
import { diskCacheUnsafe } from './guest/disks/disk-cache-unsafe.ts'
import { diskDiscardMissing } from './guest/disks/disk-discard-missing.ts'
import { diskExcludedFromBackup } from './guest/disks/disk-excluded-from-backup.ts'
import { diskHealthFailed } from './storage/disk-health-failed.ts'
import { diskIothreadIneffective } from './guest/disks/disk-iothread-ineffective.ts'
import { diskOnIde } from './guest/disks/disk-on-ide.ts'
import { diskUnused } from './guest/disks/disk-unused.ts'
import { diskWorn } from './storage/disk-worn.ts'
import { efiDiskMissing } from './guest/disks/efi-disk-missing.ts'
import { evenVotesWithoutQdevice } from './quorum/even-votes-without-qdevice.ts'
import { expectedVotesLowered } from './quorum/expected-votes-lowered.ts'
import { guestAgentOff } from './guest/guest-agent-off.ts'
import { guestAgentSilent } from './guest/guest-agent-silent.ts'
import { guestBackupOld } from './backup/guest-backup-old.ts'
import { guestChangesPending } from './guest/guest-changes-pending.ts'
import { guestDownUnexpectedly } from './power/guest-down-unexpectedly.ts'
import { guestFilesystemFull } from './guest/disks/guest-filesystem-full.ts'
import { guestFrozen } from './power/guest-frozen.ts'
import { guestHalfMade } from './lock/guest-half-made.ts'
import { guestHibernatedLong } from './lock/guest-hibernated-long.ts'
import { guestInternalError } from './power/guest-internal-error.ts'
import { guestIoError } from './power/guest-io-error.ts'
import { guestLostInRestore } from './backup/guest-lost-in-restore.ts'
import { guestLostWithNode } from './power/guest-lost-with-node.ts'
import { guestNotRestored } from './backup/guest-not-restored.ts'
import { guestPanicked } from './power/guest-panicked.ts'
import { guestPaused } from './power/guest-paused.ts'
import { guestPrelaunch } from './power/guest-prelaunch.ts'
import { guestRestartsOften } from './power/guest-restarts-often.ts'
import { guestShutInside } from './power/guest-shut-inside.ts'
import { guestStartFailed } from './power/guest-start-failed.ts'
import { guestVgaSerialWithoutSerial } from './guest/guest-vga-serial-without-serial.ts'
import { guestWithoutNetwork } from './guest/guest-without-network.ts'
import { guestsNotBackedUp } from './backup/guests-not-backed-up.ts'
import { haDisarmed } from './ha/ha-disarmed.ts'
import { haGuestOnLocalStorage } from './ha/ha-guest-on-local-storage.ts'
import { haManagerOfNodeDead } from './ha/ha-manager-of-node-dead.ts'
import { haMasterMissing } from './ha/ha-master-missing.ts'
import { haRequestUnfulfilled } from './ha/ha-request-unfulfilled.ts'
import { haServiceError } from './ha/ha-service-error.ts'
import { haServiceStuck } from './ha/ha-service-stuck.ts'
import { haWithTwoNodes } from './ha/ha-with-two-nodes.ts'
import { interfaceInactive } from './network/interface-inactive.ts'
import { isoLeftInDrive } from './guest/disks/iso-left-in-drive.ts'
import { linkedClonePinned } from './guest/disks/linked-clone-pinned.ts'
import { lockHeldLong } from './lock/lock-held-long.ts'
import { lockLeftOver } from './lock/lock-left-over.ts'
import { lockOwnerUnseen } from './lock/lock-owner-unseen.ts'
import { macDuplicate } from './guest/mac-duplicate.ts'
import { memoryOverNode } from './guest/memory-over-node.ts'
import { nameWithDot } from './guest/name-with-dot.ts'
import { networkChangesPending } from './network/network-changes-pending.ts'
import { nodeAddressByDhcp } from './network/node-address-by-dhcp.ts'
import { nodeApiDown } from './node/node-api-down.ts'
import { nodeApiSilent } from './node/node-api-silent.ts'
import { nodeClockDrift } from './time/node-clock-drift.ts'
import { nodeClockWrong } from './time/node-clock-wrong.ts'
import { nodeCoresOvercommitted } from './node/node-cores-overcommitted.ts'
import { nodeCpuHigh } from './node/node-cpu-high.ts'
import { nodeCpuModelsDifferVendor } from './node/node-cpu-models-differ-vendor.ts'
import { nodeGhost } from './node/node-ghost.ts'
import { nodeHangs } from './node/node-hangs.ts'
import { nodeIowaitHigh } from './node/node-iowait-high.ts'
import { nodeKernelNotRunning } from './version/node-kernel-not-running.ts'
import { nodeKernelsDiffer } from './version/node-kernels-differ.ts'
import { nodeMaintenanceLong } from './node/node-maintenance-long.ts'
import { nodeMemoryHigh } from './node/node-memory-high.ts'
import { nodeMemoryOvercommitted } from './node/node-memory-overcommitted.ts'
import { nodeOffline } from './node/node-offline.ts'
import { nodeRebootedLately } from './node/node-rebooted-lately.ts'
import { nodeRootFilling } from './node/node-root-filling.ts'
import { nodeServiceDown } from './node/node-service-down.ts'
import { nodeStatisticsStalled } from './node/node-statistics-stalled.ts'
import { nodeStatisticsUnknown } from './node/node-statistics-unknown.ts'
import { nodeStoppedByChange } from './node/node-stopped-by-change.ts'
import { nodeSwapHeavy } from './node/node-swap-heavy.ts'
import { nodeTimezonesDiffer } from './time/node-timezones-differ.ts'
import { nodeVersionEndOfLife } from './version/node-version-end-of-life.ts'
import { nodeVersionsDiffer } from './version/node-versions-differ.ts'
import { notificationTargetFailing } from './steward/notification-target-failing.ts'
import { onbootOffLongRunning } from './guest/onboot-off-long-running.ts'
import { passthroughPinsGuest } from './guest/passthrough-pins-guest.ts'
import { passthroughWithCloudKernel } from './guest/passthrough-with-cloud-kernel.ts'
import { plannedChangeStopped } from './steward/planned-change-stopped.ts'
import { pveMessageReceived } from './node/pve-message-received.ts'
import { qdeviceDisconnected } from './quorum/qdevice-disconnected.ts'
import { qdeviceWithOddNodes } from './quorum/qdevice-with-odd-nodes.ts'
import { quorumLost } from './quorum/quorum-lost.ts'
import { quorumSplit } from './quorum/quorum-split.ts'
import { quorumStatusStale } from './quorum/quorum-status-stale.ts'
import { readingAccountSeesNothing } from './access/reading-account-sees-nothing.ts'
import { readingAccountTasksBlind } from './access/reading-account-tasks-blind.ts'
import { removedNodeRunning } from './node/removed-node-running.ts'
import { replicationDisabled } from './replication/replication-disabled.ts'
import { replicationFailing } from './replication/replication-failing.ts'
import { replicationOverdue } from './replication/replication-overdue.ts'
import { replicationTargetGone } from './replication/replication-target-gone.ts'
import { repositoryEnterpriseWithoutSubscription } from './repository/repository-enterprise-without-subscription.ts'
import { repositoryFileBroken } from './repository/repository-file-broken.ts'
import { repositoryNoneEnabled } from './repository/repository-none-enabled.ts'
import { repositorySuitesMixed } from './repository/repository-suites-mixed.ts'
import { repositoryTestEnabled } from './repository/repository-test-enabled.ts'
import { scsiControllerLsi } from './guest/disks/scsi-controller-lsi.ts'
import { shutdownStuck } from './power/shutdown-stuck.ts'
import { snapshotOld } from './guest/disks/snapshot-old.ts'
import { snapshotUnfinished } from './guest/disks/snapshot-unfinished.ts'
import { snapshotWithMemory } from './guest/disks/snapshot-with-memory.ts'
import { snapshotsMany } from './guest/disks/snapshots-many.ts'
import { socketsMany } from './guest/sockets-many.ts'
import { stewardBackupFailed } from './steward/steward-backup-failed.ts'
import { stewardDataRolledBack } from './steward/steward-data-rolled-back.ts'
import { stewardDiskFull } from './steward/steward-disk-full.ts'
import { stewardOverLimit } from './steward/steward-over-limit.ts'
import { stewardReleaseNewer } from './steward/steward-release-newer.ts'
import { storageDisabledInUse } from './storage/storage-disabled-in-use.ts'
import { storageFilling } from './storage/storage-filling.ts'
import { storageFullSoon } from './storage/storage-full-soon.ts'
import { storageGoneInUse } from './storage/storage-gone-in-use.ts'
import { storageNodeUnknown } from './storage/storage-node-unknown.ts'
import { storageSharedButLocal } from './storage/storage-shared-but-local.ts'
import { storageUnavailable } from './storage/storage-unavailable.ts'
import { subscriptionExpired } from './repository/subscription-expired.ts'
import { taskFailedRepeatedly } from './task/task-failed-repeatedly.ts'
import { taskRunningLong } from './task/task-running-long.ts'
import { taskUnconfirmed } from './task/task-unconfirmed.ts'
import { thinPoolDataFilling } from './storage/thin-pool-data-filling.ts'
import { thinPoolMetadataFilling } from './storage/thin-pool-metadata-filling.ts'
import { twoNodesWithoutQdevice } from './quorum/two-nodes-without-qdevice.ts'
import { userEnabledButExpired } from './access/user-enabled-but-expired.ts'
import { vcpusOverNode } from './guest/vcpus-over-node.ts'
import { vlanTagOnUnawareBridge } from './guest/vlan-tag-on-unaware-bridge.ts'
import { votesFragile } from './quorum/votes-fragile.ts'
import { votesUneven } from './quorum/votes-uneven.ts'
import { windows11WithoutTpm } from './guest/windows11-without-tpm.ts'
import { wirelessInBridge } from './network/wireless-in-bridge.ts'
import { zfsPoolDegraded } from './storage/zfs-pool-degraded.ts'
import { zfsPoolErrors } from './storage/zfs-pool-errors.ts'
import { zfsPoolFilling } from './storage/zfs-pool-filling.ts'
import { zfsPoolFragmented } from './storage/zfs-pool-fragmented.ts'

export const rules: readonly AnyRule[] = [
  backupFailed,
  backupJobDisabled,
  backupJobMissing,
  backupRetentionMissing,
  backupStorageMissing,
  backupVerificationFailed,
  ballooningOverMemory,
  boardDeviceLocked,
  bondMemberMissing,
  bootOrderDeviceMissing,
  bootOrderWithoutDisk,
  bridgeMissingOnNode,
  bridgePortMissing,
  browserNotificationsExpired,
  cephUnhealthy,
  certificateExpired,
  certificateExpiring,
  cloneUnlikeTemplate,
  cloudInitAddressDuplicate,
  cloudInitChangesPending,
  cloudInitDiskTiny,
  cloudInitDriveMissing,
  cloudInitGatewayMissing,
  cloudInitGatewayOutside,
  cloudInitGatewayWithDhcp,
  cloudInitLoginMissing,
  cloudInitNameserverComma,
  cloudInitNicUnconfigured,
  cloudInitOnIdeWithOvmf,
  cloudInitSerialMissing,
  cloudInitSnippetLocal,
  cloudInitUpgradeDefault,
  clusterJoinRunning,
  clusterLinkSingle,
  clusterLinksShareCard,
  clusterViewsUnasked,
  containerDiskFull,
  containerMemoryFull,
  containerMountedLong,
  containerPrivileged,
  corosyncAddressForeign,
  cpuHostInMixedCluster,
  cpuKvm64,
  defaultGatewayTwice,
  diskCacheUnsafe,
  diskDiscardMissing,
  diskExcludedFromBackup,
  diskHealthFailed,
  diskIothreadIneffective,
  diskOnIde,
  diskUnused,
  diskWorn,
  efiDiskMissing,
  evenVotesWithoutQdevice,
  expectedVotesLowered,
  guestAgentOff,
  guestAgentSilent,
  guestBackupOld,
  guestChangesPending,
  guestDownUnexpectedly,
  guestFilesystemFull,
  guestFrozen,
  guestHalfMade,
  guestHibernatedLong,
  guestInternalError,
  guestIoError,
  guestLostInRestore,
  guestLostWithNode,
  guestNotRestored,
  guestPanicked,
  guestPaused,
  guestPrelaunch,
  guestRestartsOften,
  guestShutInside,
  guestStartFailed,
  guestVgaSerialWithoutSerial,
  guestWithoutNetwork,
  guestsNotBackedUp,
  haDisarmed,
  haGuestOnLocalStorage,
  haManagerOfNodeDead,
  haMasterMissing,
  haRequestUnfulfilled,
  haServiceError,
  haServiceStuck,
  haWithTwoNodes,
  interfaceInactive,
  isoLeftInDrive,
  linkedClonePinned,
  lockHeldLong,
  lockLeftOver,
  lockOwnerUnseen,
  macDuplicate,
  memoryOverNode,
  nameWithDot,
  networkChangesPending,
  nodeAddressByDhcp,
  nodeApiDown,
  nodeApiSilent,
  nodeClockDrift,
  nodeClockWrong,
  nodeCoresOvercommitted,
  nodeCpuHigh,
  nodeCpuModelsDifferVendor,
  nodeGhost,
  nodeHangs,
  nodeIowaitHigh,
  nodeKernelNotRunning,
  nodeKernelsDiffer,
  nodeMaintenanceLong,
  nodeMemoryHigh,
  nodeMemoryOvercommitted,
  nodeOffline,
  nodeRebootedLately,
  nodeRootFilling,
  nodeServiceDown,
  nodeStatisticsStalled,
  nodeStatisticsUnknown,
  nodeStoppedByChange,
  nodeSwapHeavy,
  nodeTimezonesDiffer,
  nodeVersionEndOfLife,
  nodeVersionsDiffer,
  notificationTargetFailing,
  onbootOffLongRunning,
  passthroughPinsGuest,
  passthroughWithCloudKernel,
  plannedChangeStopped,
  pveMessageReceived,
  qdeviceDisconnected,
  qdeviceWithOddNodes,
  quorumLost,
  quorumSplit,
  quorumStatusStale,
  readingAccountSeesNothing,
  readingAccountTasksBlind,
  removedNodeRunning,
  replicationDisabled,
  replicationFailing,
  replicationOverdue,
  replicationTargetGone,
  repositoryEnterpriseWithoutSubscription,
  repositoryFileBroken,
  repositoryNoneEnabled,
  repositorySuitesMixed,
  repositoryTestEnabled,
  scsiControllerLsi,
  shutdownStuck,
  snapshotOld,
  snapshotUnfinished,
  snapshotWithMemory,
  snapshotsMany,
  socketsMany,
  stewardBackupFailed,
  stewardDataRolledBack,
  stewardDiskFull,
  stewardOverLimit,
  stewardReleaseNewer,
  storageDisabledInUse,
  storageFilling,
  storageFullSoon,
  storageGoneInUse,
  storageNodeUnknown,
  storageSharedButLocal,
  storageUnavailable,
  subscriptionExpired,
  taskFailedRepeatedly,
  taskRunningLong,
  taskUnconfirmed,
  thinPoolDataFilling,
  thinPoolMetadataFilling,
  twoNodesWithoutQdevice,
  userEnabledButExpired,
  vcpusOverNode,
  vlanTagOnUnawareBridge,
  votesFragile,
  votesUneven,
  windows11WithoutTpm,
  wirelessInBridge,
  zfsPoolDegraded,
  zfsPoolErrors,
  zfsPoolFilling,
  zfsPoolFragmented,
]
