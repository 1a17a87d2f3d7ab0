import type { CauseDefinition } from '../define-cause.ts'
import { access } from './access.ts'
import { backup } from './backup.ts'
import { backupServer } from './backup-server.ts'
import { certificates } from './certificates.ts'
import { cluster } from './cluster.ts'
import { containerSetup } from './container-setup.ts'
import { containerStart } from './container-start.ts'
import { diskRequests } from './disk-requests.ts'
import { disks } from './disks.ts'
import { downloads } from './downloads.ts'
import { general } from './general.ts'
import { guestSettings } from './guest-settings.ts'
import { guestState } from './guest-state.ts'
import { hookScripts } from './hook-scripts.ts'
import { imports } from './imports.ts'
import { journalCluster } from './journal-cluster.ts'
import { journalHardware } from './journal-hardware.ts'
import { journalKernel } from './journal-kernel.ts'
import { locks } from './locks.ts'
import { lvm } from './lvm.ts'
import { membership } from './membership.ts'
import { migration } from './migration.ts'
import { networkStorage } from './network-storage.ts'
import { nextChecks } from './next-checks.ts'
import { nodeNetwork } from './node-network.ts'
import { packages } from './packages.ts'
import { passthrough } from './passthrough.ts'
import { qemuOptions } from './qemu-options.ts'
import { replication } from './replication.ts'
import { restore } from './restore.ts'
import { snapshots } from './snapshots.ts'
import { space } from './space.ts'
import { storage } from './storage.ts'
import { storageSetup } from './storage-setup.ts'
import { systemChecks } from './system-checks.ts'
import { transferChecks } from './transfer-checks.ts'
import { vmResources } from './vm-resources.ts'
import { vmStart } from './vm-start.ts'
import { zfs } from './zfs.ts'

/** If two entries match the same line, the earlier one wins: specific areas come first. */
export const areas: Readonly<Record<string, readonly CauseDefinition[]>> = {
  guestSettings,
  hookScripts,
  passthrough,
  vmResources,
  vmStart,
  qemuOptions,
  containerStart,
  containerSetup,
  locks,
  guestState,
  cluster,
  membership,
  certificates,
  packages,
  backupServer,
  restore,
  backup,
  space,
  networkStorage,
  lvm,
  zfs,
  storage,
  disks,
  imports,
  diskRequests,
  storageSetup,
  snapshots,
  replication,
  migration,
  downloads,
  nodeNetwork,
  access,
  journalKernel,
  journalHardware,
  journalCluster,
  transferChecks,
  nextChecks,
  systemChecks,
  general,
}

export const catalogue: readonly CauseDefinition[] = Object.values(areas).flat()
