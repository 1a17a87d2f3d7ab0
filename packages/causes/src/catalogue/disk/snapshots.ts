import type { Context, Values } from '../../context.ts'
import type { CauseDefinition } from '../../define-cause.ts'
import {
  backUpNow,
  moveDisk,
  rebootGuest,
  showSnapshots,
  unlockAndDeleteSnapshot,
  shutDownGuest,
  unlockGuest,
  when,
} from '../../repairs/index.ts'
import { disksOf } from '../../settings.ts'

const typesWithSnapshots = new Set<string | undefined>(['zfspool', 'zfs', 'lvmthin', 'rbd', 'btrfs'])

/** Adds how many disks are not known to support snapshots. A storage keeps its type, so an old reading will do. */
function withUnsupportedDisks(context: Context): Values {
  const disks = disksOf(context).filter(({ role }) => role !== 'cdrom' && role !== 'cloudinit')
  const typeOf = (name: string | null) => context.storages?.find(({ storage }) => storage === name)?.type
  const unsupported = disks.filter(
    ({ storage, volume }) =>
      storage === null || !(volume.endsWith('.qcow2') || typesWithSnapshots.has(typeOf(storage))),
  )
  return disks.length === 0 ? {} : { unsupported: unsupported.length }
}

/** Creating, removing and rolling back snapshots. */
export const snapshots: readonly CauseDefinition[] = [
  {
    id: 'snapshot-busy',
    match: [
      /cannot destroy snapshot (?<snapshot>[^\s@]+@(?<snapname>[\w-]+)): (?:dataset is busy|it's being held)/,
      /cannot destroy '[^'@]+@.*(?:dataset is busy|being held)|snapshot has dependent clones|snapshot '[^']+' is protected from removal/,
    ],
    en: [
      'the snapshot is in use',
      'The snapshot is mounted, held, being sent, or the base of a clone. PVE leaves the guest locked, which stops its backups and starts.',
      'Wait for running backups and replication, or release the hold or clone. Then remove the snapshot again.',
    ],
    zh: [
      '快照正在使用中',
      '该快照已被挂载、保留、正在发送，或是某个克隆的基础。PVE 会让客户机保持锁定，使其无法备份和启动。',
      '请等待正在运行的备份和复制完成，或解除保留、克隆，然后再次删除快照。',
    ],
    commands: ['zfs holds {{snapshot}}'],
    repairs: [unlockAndDeleteSnapshot, showSnapshots],
    examples: [
      'zfs error: cannot destroy snapshot tank/vm-210-disk-0@a: dataset is busy',
      "zfs error: cannot destroy snapshot tank/vm-202-disk-0@held: it's being held.",
      "cannot destroy 'tank/a@b': dataset is busy",
      "cannot destroy 'tank/a@b': snapshot has dependent clones",
      "rbd: snapshot 'daily' is protected from removal.",
    ],
  },
  {
    id: 'snapshot-unsupported',
    match: [
      /snapshot feature is not available|can't snapshot (?:this image format|'\w+' volume)/,
      /snapshot (?:\w+ )?is not possible on|storage '\S+' does not support snapshots|snapshot (?:\w+ )?file\/device|snapshot is working with qcow2/,
      /(?:lvm|drbd) snapshot (?:\w+ )?is not implemented/,
    ],
    refine: withUnsupportedDisks,
    isGone: ({ guest, values }) =>
      guest !== undefined && values['unsupported'] === 0 && /^(?:qm|vz)snapshot$/.test(String(values['taskType'])),
    en: [
      'a disk of the guest does not support snapshots',
      'Raw files, plain LVM, bind mounts and passed-through disks have none. EFI and TPM disks count too.',
      'Move the disk to ZFS, LVM-thin or Ceph, or convert it to qcow2.',
    ],
    zh: [
      '客户机的某个磁盘不支持快照',
      'raw 文件、普通 LVM、绑定挂载和直通磁盘均不支持快照，EFI 和 TPM 磁盘也计算在内。',
      '请将磁盘移到 ZFS、LVM-thin 或 Ceph，或转换为 qcow2。',
    ],
    repairs: [moveDisk, backUpNow],
    examples: [
      'snapshot feature is not available',
      "can't snapshot this image format",
      'volume snapshot is not possible on pbs storage',
      "storage 'PVE::Storage::LVMPlugin' does not support snapshots",
      "snapshot file/device '/dev/sdb' is not possible",
      'snapshot is working with qcow2 format only',
      'lvm snapshot is not implemented',
    ],
  },
  {
    id: 'snapshot-name-taken',
    match:
      /snapshot name '[^']+' already used|cannot create snapshot '[^']+': dataset already exists|Volume "snap_[^"]+" already exists/,
    en: [
      'a snapshot with this name exists',
      'The guest or its storage already has one.',
      'Choose another name, or remove the old snapshot.',
    ],
    zh: ['已存在同名快照', '客户机或其存储中已有该名称的快照。', '请选择其他名称，或删除旧快照。'],
    repairs: [showSnapshots],
    examples: [
      "snapshot name 'a' already used",
      "zfs error: cannot create snapshot 'tank/vm-210-disk-0@daily': dataset already exists",
      'Logical Volume "snap_vm-210-disk-0_daily" already exists in volume group "pve"',
    ],
  },
  {
    id: 'snapshot-missing',
    match: [
      /snapshot '[^']+' does not exist|could not find any snapshots to destroy|Failed to find logical volume "\S+\/snap_|Can't find the snapshot|snapshot not found/,
      /could not find snapshot '/,
    ],
    rank: 'symptom',
    en: [
      'the snapshot was not found',
      'The name is wrong, a disk lacks the snapshot, or its storage could not list it.',
      'List the snapshots on the storage itself. If it is there, check the storage’s connection and plugin. Only remove the guest’s entry if it is really gone: that cannot be undone.',
    ],
    zh: [
      '未找到快照',
      '名称有误、某个磁盘缺少该快照，或存储无法列出快照。',
      '请直接在存储上列出快照。如果存在，请检查存储的连接和插件。仅在确已丢失时才删除客户机中的条目，此操作不可撤销。',
    ],
    repairs: [when(({ guest }) => guest?.config['lock'] !== undefined, unlockGuest), showSnapshots],
    examples: [
      'zfs error: could not find any snapshots to destroy; check snapshot names.',
      "can't rollback, snapshot 'daily' does not exist on 'vm-210-disk-0'",
      'Failed to find logical volume "pve/snap_vm-210-disk-0_daily"',
      "Can't find the snapshot",
      "qemu-img: Could not delete snapshot 'daily': snapshot not found",
      "could not find snapshot 'daily' for volume 'nas:210/vm-210-disk-0.raw'",
    ],
  },
  {
    id: 'snapshot-not-newest',
    match: /is not most recent snapshot|more recent snapshots (?:or bookmarks )?exist/,
    en: [
      'this storage only rolls back to the newest snapshot',
      'Newer snapshots exist, possibly made by another tool.',
      'Plan the rollback again to delete them first; their states are then lost. Or restore a backup.',
    ],
    zh: [
      '此存储只能回滚到最新的快照',
      '存在更新的快照，可能由其他工具创建。',
      '请重新计划回滚，先删除这些快照，但其状态将丢失。也可从备份还原。',
    ],
    repairs: [showSnapshots],
    examples: [
      "can't rollback, 'a' is not most recent snapshot on 'tank:vm-210-disk-0'",
      "can't rollback, more recent snapshots exist",
    ],
  },
  {
    id: 'snapshot-incomplete',
    match: /unable to rollback to incomplete snapshot/,
    en: [
      'the snapshot is incomplete',
      'Creating or removing it was interrupted.',
      'Remove it, and use another snapshot or a backup.',
    ],
    zh: ['快照不完整', '其创建或删除过程被中断。', '请将其删除，并使用其他快照或备份。'],
    repairs: [showSnapshots],
    examples: ['unable to rollback to incomplete snapshot (snapstate = prepare)'],
  },
  {
    id: 'snapshots-in-the-way',
    match: [
      /non-migratable snapshot exists|not possible if (?:non-replicated )?snapshot exists|migration with snapshots not supported|volume is still in use \(snapshot|can't move a (?:disk|volume) with snapshots|contains snapshots|resize (?:an|a v2) image which has snapshots/,
      /used by a snapshot to another|unable to create base volume - found|external snapshot exists/,
      /can't resize volume: \S+ if snapshot exists/,
    ],
    en: [
      'the guest’s snapshots prevent this',
      'The operation cannot preserve the snapshots of a disk.',
      'Work on a full clone, or remove the snapshots, whose states are then lost. On ZFS and with qcow2, a stopped guest can migrate with them.',
    ],
    zh: [
      '客户机的快照阻止了此操作',
      '此操作无法保留磁盘的快照。',
      '请改用完整克隆，或删除快照（其状态将丢失）。在 ZFS 或 qcow2 上，已停止的客户机可带快照迁移。',
    ],
    repairs: [showSnapshots],
    examples: [
      "can't migrate local disk 'local-lvm:vm-210-disk-0': non-migratable snapshot exists",
      'online storage migration not possible if non-replicated snapshot exists',
      'remote migration with snapshots not supported yet',
      "unable to delete 'nas:210/vm-210-disk-0.raw' - volume is still in use (snapshot?)",
      "you can't move a disk with snapshots and delete the source",
      'unable to create template, because CT contains snapshots',
      "qemu-img: Can't resize a v2 image which has snapshots",
      'Cannot move volume used by a snapshot to another container',
      "unable to create base volume - found snaphost 'snap_vm-210-disk-0_daily'",
      "can't rename volume 'vm-210-disk-0' - external snapshot exists",
      "can't resize volume: scsi1 if snapshot exists",
    ],
  },
  {
    id: 'state-not-saveable',
    match: [
      /VFIO migration is not supported|VFIO device doesn't support migration|blocked by non-migratable|cannot (?:suspend|snapshot) VM.*passed-through|virgl is not yet migratable|are not live migratable/i,
      /or hibernate a VM with/,
      /to disk with assigned PCI devices/,
    ],
    en: [
      'the state of a device cannot be saved',
      'Passed-through and some virtual devices prevent snapshots with RAM, hibernation and live migration.',
      'Take the snapshot without RAM, or shut the VM down first.',
    ],
    zh: [
      '无法保存某个设备的状态',
      '直通设备和部分虚拟设备会阻止含内存的快照、休眠和在线迁移。',
      '请创建不含内存的快照，或先关闭虚拟机。',
    ],
    repairs: [showSnapshots, shutDownGuest],
    examples: [
      "qmp command 'savevm-start' failed - 0000:01:00.0: VFIO migration is not supported in kernel",
      "VM 210 qmp command 'savevm-start' failed - VFIO device doesn't support migration",
      'State blocked by non-migratable CPU device (invtsc flag)',
      'cannot suspend VM to disk due to passed-through PCI device(s)',
      'virgl is not yet migratable',
      "VMs with 'clipboard' set to 'vnc' are not live migratable with QEMU/machine versions older than 10.1!",
      'Cannot live-migrate, snapshot (with RAM), or hibernate a VM with: virtiofs',
      'Cannot suspend VM to disk with assigned PCI devices',
    ],
  },
  {
    id: 'snapshot-still-running',
    match: /VM snapshot already started/,
    en: [
      'QEMU is still busy with an earlier snapshot',
      'An interrupted snapshot was never finished.',
      'Send savevm-end in the VM’s monitor, or reboot the VM through PVE.',
    ],
    zh: [
      'QEMU 仍在处理之前的快照',
      '一次中断的快照始终未结束。',
      '请在虚拟机监视器中发送 savevm-end，或通过 PVE 重启虚拟机。',
    ],
    repairs: [rebootGuest],
    examples: ["qmp command 'savevm-start' failed - VM snapshot already started"],
  },
  {
    id: 'snapshot-name-invalid',
    match: /unable to use snapshot name|snapname: invalid format/,
    en: [
      'the snapshot’s name is not allowed',
      'The names current, pending and vzdump are reserved.',
      'Use another name that begins with a letter and has only letters, digits, - and _.',
    ],
    zh: [
      '不允许使用该快照名称',
      'current、pending 和 vzdump 是保留名称。',
      '请改用以字母开头且只含字母、数字、- 和 _ 的名称。',
    ],
    manual: 'request',
    examples: [
      "unable to use snapshot name 'current' (reserved name)",
      "snapname: invalid format - invalid configuration ID '1st'",
    ],
  },
]
