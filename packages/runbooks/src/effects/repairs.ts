import type { RunbookId } from '@steward/contracts'
import { offersFor } from '../offers.ts'
import type { ProblemNow } from '../pve-reader.ts'

type Repair = readonly [guides: readonly string[], runbooks: readonly RunbookId[]]

/** Runbooks that carry out a guide but are not offered by it, because the user has to choose their input. */
const repairs: readonly Repair[] = [
  [
    ['free-storage', 'free-thin-pool', 'free-zfs', 'free-root'],
    [
      'backup-delete',
      'backup-prune',
      'storage-file-delete',
      'guest-delete',
      'guest-disk-delete',
      'guest-disk-move',
      'guest-snapshot-delete',
      'guest-update-clean-up',
    ],
  ],
  [
    ['enable-storage', 'unshare-storage', 'find-dead-storage'],
    ['storage-edit', 'storage-remove', 'settings-put-back'],
  ],
  [
    ['leave-storage', 'share-ha-disks'],
    ['guest-disk-move', 'guest-disk-detach', 'guest-cd', 'replication-create'],
  ],
  [['free-guest-disk', 'free-container-disk', 'grow-cloud-disk'], ['guest-disk-grow']],
  [['give-container-more', 'size-guest'], ['guest-config']],
  [['restart-service'], ['guest-power', 'guest-rescue', 'guest-web-page']],
  [['adjust-disk-options'], ['guest-disk-options']],
  [['add-firmware-disks'], ['guest-system-drive']],
  [
    ['mend-guest-network', 'give-own-mac'],
    ['guest-network', 'guest-network-remove'],
  ],
  [['mend-cloud-init-network', 'set-cloud-init-login'], ['guest-cloudinit-settings']],
  [['review-guest-update'], ['guest-update', 'guest-rollback', 'guest-restore']],
  [
    ['look-at-backup', 'run-missed-backup', 'look-at-old-backup', 'replace-broken-backup', 'replace-untestable-backup'],
    ['guest-backup', 'backup-job-run', 'backup-job-edit'],
  ],
  [['replace-untestable-backup'], ['restore-test']],
  [['mend-backup-job'], ['backup-job-edit', 'backup-job-remove']],
  [
    ['restore-other-backup', 'restore-removed-guest'],
    ['guest-restore', 'backup-restore'],
  ],
  [
    ['repair-replication', 'remove-replication'],
    ['replication-run', 'replication-edit', 'replication-remove'],
  ],
  [
    ['repair-ports', 'one-gateway', 'bring-interface-up', 'fix-address', 'replace-wireless'],
    ['network-edit', 'network-remove', 'network-apply', 'network-put-back'],
  ],
  [
    ['bring-node-back', 'wait-for-node'],
    ['node-wake', 'cluster-wake', 'node-remove'],
  ],
  [
    ['restore-quorum', 'raise-expected-votes'],
    ['node-wake', 'cluster-wake'],
  ],
  [
    ['restore-quorum', 'raise-expected-votes', 'correct-corosync-address', 'heal-split'],
    ['cluster-expected', 'corosync-edit', 'corosync-repair', 'node-remove'],
  ],
  [
    ['add-qdevice', 'repair-qdevice', 'remove-qdevice'],
    ['qdevice-setup', 'qdevice-remove', 'cluster-join'],
  ],
  [['restart-lrm'], ['node-start-service']],
  [['update-nodes'], ['node-update']],
]

/** Whether a runbook repairs a problem. Only a repair that the problem itself offers lifts its block. */
export const isRepairOf = (runbook: string, problem: ProblemNow): boolean =>
  offersFor(problem).some((offer) => offer.runbook === runbook) ||
  (!problem.blocks &&
    repairs.some(([guides, runbooks]) => guides.includes(problem.guide) && runbooks.some((id) => id === runbook)))
