import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware, moveDisk, replicateNow, retry, showReplication } from '../../repairs/index.ts'

/** ZFS replication. */
export const replication: readonly CauseDefinition[] = [
  {
    id: 'replication-no-common-base',
    match:
      /No common base (?:snapshot|to restore)|cannot receive incremental stream: (?:most recent snapshot|destination \S+ has been modified)|base snapshot '[^']+' doesn't exist/,
    overrides: ['volume-left-over'],
    en: [
      'source and replica have no snapshot in common',
      'A snapshot was removed or rolled back, so changes cannot be sent.',
      'Make sure that the source has the current data. Then remove the job, which deletes the replica, and create it again.',
    ],
    zh: [
      '源与副本没有共同的快照',
      '某个快照已被删除或回滚，因此无法发送增量。',
      '请确认源端数据是最新的，然后删除作业（副本会被删除）并重新创建。',
    ],
    repairs: [showReplication],
    examples: [
      'end replication job with error: No common base snapshot on volume(s) tank:vm-210-disk-0',
      'cannot receive incremental stream: destination tank/vm-210-disk-0 has been modified',
      "base snapshot 'tank/vm-210-disk-0@daily' doesn't exist",
    ],
  },
  {
    id: 'replication-unsupported',
    match: [
      /missing replicate feature on volume|No replicatable volumes found|unable to replicate (?:local file|mountpoint)/,
      /volume to a replicated VM|is not replicatable|unable to replicate volume|Storage does not support replication|missing replication support/,
    ],
    en: [
      'a disk cannot be replicated',
      'Replication only works for volumes on ZFS.',
      'Move the disk to ZFS, or exclude it from replication.',
    ],
    zh: ['某个磁盘无法复制', '复制仅适用于 ZFS 上的卷。', '请将磁盘移到 ZFS，或将其排除在复制之外。'],
    repairs: [moveDisk, editHardware],
    examples: [
      "missing replicate feature on volume 'local-lvm:vm-210-disk-0'",
      'No replicatable volumes found',
      "unable to replicate local file/device '/dev/sdb'",
      'cannot add non-replicatable volume to a replicated VM',
      "storage 'nas' is not replicatable",
      "unable to replicate volume 'local:iso/a.iso', type 'iso'",
      'Cannot move disk to a replicated VM. Storage does not support replication!',
      "Cannot move volume on storage 'nas' to a replicated container - missing replication support",
    ],
  },
  {
    id: 'snapshot-needed-by-replication',
    match: /needed by replication job(?: '(?<job>[\d-]+)')?/,
    en: [
      'replication still needs this snapshot',
      'The snapshot is the only one that source and replica share.',
      'Replicate once, then retry.',
    ],
    zh: ['复制仍需要此快照', '这是源与副本唯一共有的快照。', '请先执行一次复制，然后重试。'],
    repairs: [replicateNow, showReplication],
    examples: ["snapshot 'a' needed by replication job '210-0' - run replication first"],
  },
  {
    id: 'replication-prevents-migration',
    match: /Cannot live-migrate replicated VM|replication job is marked for removal|migrate VM with replicated volumes/,
    en: [
      'the guest’s replication prevents this migration',
      'The target has no replica, or the job is being removed.',
      'Add a job for the target, or wait until the job is removed.',
    ],
    zh: ['客户机的复制阻止了此次迁移', '目标上没有副本，或作业正在删除中。', '请为目标添加作业，或等待作业删除完成。'],
    repairs: [showReplication],
    examples: [
      "Cannot live-migrate replicated VM to node 'elm' - not a replication target",
      'refusing to migrate replicated VM whose replication job is marked for removal',
      "can't live migrate VM with replicated volumes",
    ],
  },
  {
    id: 'replication-running',
    match: /Failed to obtain guest migration lock/,
    en: ['a replication or migration is using the guest', 'The wait for its lock timed out.', 'Retry when it is done.'],
    zh: ['复制或迁移正在使用该客户机', '等待锁超时。', '请在其完成后重试。'],
    repairs: [retry],
    examples: ['Failed to obtain guest migration lock - replication running?'],
  },
  {
    id: 'replication-clock-wrong',
    match: /start time before last sync/,
    en: [
      'the clock is behind the last replication',
      'A node’s time is or was wrong.',
      'Correct the clocks, and retry.',
    ],
    zh: ['时钟早于上次复制的时间', '节点时间有误或曾经有误。', '请校正时钟后重试。'],
    manual: 'shell',
    examples: ['start time before last sync (1767578401 <= 1767578500) - abort sync'],
  },
]
