import type { CauseDefinition } from '../define-cause.ts'
import { showSnapshots } from '../repairs/index.ts'

/** Creating, removing and rolling back snapshots. */
export const snapshots: readonly CauseDefinition[] = [
  {
    id: 'snapshot-busy',
    match:
      /cannot destroy (?:snapshot |'[^'@]+@).*(?:dataset is busy|being held)|snapshot has dependent clones|snapshot '[^']+' is protected from removal/,
    en: [
      'the snapshot is in use',
      'The snapshot is mounted, held, being sent, or the base of a clone.',
      'Wait for running backups and replication, or release the hold or clone. Then remove the snapshot again.',
    ],
    zh: [
      '快照正在使用中',
      '该快照已被挂载、保留、正在发送，或是某个克隆的基础。',
      '请等待正在运行的备份和复制完成，或解除保留、克隆，然后再次删除快照。',
    ],
    commands: ['zfs holds SNAPSHOT'],
    repairs: [showSnapshots],
    examples: ['zfs error: cannot destroy snapshot tank/vm-210-disk-0@a: dataset is busy'],
  },
]
