import type { CauseDefinition } from '../../define-cause.ts'
import { ejectImage, editHardware, editNetwork, migrateGuest, moveDisk, showReplication } from '../../repairs/index.ts'
import { withKeyOf } from '../../settings.ts'

/** Moving guests between nodes. */
export const migration: readonly CauseDefinition[] = [
  {
    id: 'migration-local-iso',
    // For a running VM, PVE first misses an option, which would not help with an ISO image.
    match: [
      /can't migrate local disk '(?<volume>[^':]+:iso\/[^']+)'/,
      /local cdrom image|can't migrate local cdrom|VM with local CD\/DVD/,
    ],
    refine: withKeyOf('volume'),
    isGone: ({ guest, values }) => guest !== undefined && 'volume' in values && !('key' in values),
    en: ['the CD drive holds a local image', 'The other node cannot read it.', 'Eject the image, then migrate again.'],
    zh: ['光驱中是本地镜像', '另一节点无法读取该镜像。', '请弹出镜像，然后重新迁移。'],
    repairs: [ejectImage, editHardware],
    examples: [
      "can't migrate local disk 'local:iso/a.iso': local cdrom image",
      "can't migrate local disk 'local:iso/a.iso': can't live migrate attached local disks without with-local-disks option",
      "can't migrate local cdrom drive",
      'Cannot migrate VM with local CD/DVD',
    ],
  },
  {
    id: 'migration-local-device',
    match: [
      /(?<!migrating VM )which uses (?:local|(?:following )?mapped) devices|: local file\/device|migrate VM with local resources/,
      /VM uses local resources/,
    ],
    en: [
      'the VM uses a device of its node',
      'A passed-through device cannot move with the VM.',
      'Remove the device, or use a resource mapping and migrate while the VM is off.',
    ],
    zh: [
      '虚拟机使用了所在节点的设备',
      '直通设备无法随虚拟机迁移。',
      '请移除该设备，或使用资源映射并在关机状态下迁移。',
    ],
    repairs: [editHardware],
    examples: [
      "can't migrate VM which uses local devices: usb0",
      "can't migrate local disk '/dev/sdb': local file/device",
      'Cannot migrate VM with local resources: usb0',
      'VM uses local resources',
    ],
  },
  {
    id: 'migration-bind-mount',
    match: /cannot migrate local \w+ mount point '(?<key>\w+)'/,
    en: [
      'the container uses a directory of its node',
      '{{key}} cannot move with the container.',
      'If every node has the same files at this path, mark the mount point with shared=1, which copies nothing. Otherwise remove it, and copy the files yourself.',
    ],
    zh: [
      '容器使用了所在节点的目录',
      '{{key}} 无法随容器迁移。',
      '如果每个节点在此路径下都有相同的文件，请为挂载点标记 shared=1，这不会复制任何内容。否则请移除挂载点并自行复制文件。',
    ],
    repairs: [editHardware],
    examples: ["cannot migrate local bind mount point 'mp0'"],
  },
  {
    id: 'migration-mode-wrong',
    match:
      /running VM without --online|only be migrated in restart mode|lxc live migration is currently not|without with-local-disks|running container without --online/,
    en: [
      'a running guest needs other migration options',
      'A VM migrates online and with its local disks; a container is restarted.',
      'Migrate again with these options, or shut the guest down first.',
    ],
    zh: [
      '运行中的客户机需要其他迁移选项',
      '虚拟机需在线迁移并包含本地磁盘；容器则需重启迁移。',
      '请使用这些选项重新迁移，或先关闭客户机。',
    ],
    repairs: [migrateGuest],
    examples: [
      "can't migrate running VM without --online",
      'running container can only be migrated in restart mode',
      'lxc live migration is currently not implemented',
      "can't live migrate attached local disks without with-local-disks option",
      "can't migrate running container without --online or --restart",
    ],
  },
  {
    id: 'migration-storage-types',
    match: [
      /cannot migrate from storage type|no matching import\/export format|storage type '\w+' not supported/,
      /(?:ex|im)port format \S+ not available for|unsupported (?:ex|im)port stream format|cannot import format \S+ into|cannot be imported with|volumes together with their snapshots/,
    ],
    en: [
      'the disk cannot be transferred between these storage types',
      'The two storages have no transfer format in common.',
      'Migrate the VM while it runs, choose a storage of the same type, or use backup and restore.',
    ],
    zh: [
      '磁盘无法在这两种存储类型之间传输',
      '两个存储没有共同的传输格式。',
      '请在虚拟机运行时迁移、选择同类型的存储，或使用备份和还原。',
    ],
    repairs: [migrateGuest, moveDisk],
    examples: [
      "cannot migrate from storage type 'lvmthin' to 'zfspool'",
      "no matching import/export format found for storage 'nas'",
      "storage type 'iscsi' not supported",
      'volume export format zfs not available for PVE::Storage::LVMPlugin',
      'unsupported export stream format for PVE::Storage::ZFSPoolPlugin: raw+size',
      'cannot import format raw+size into a file of format qcow2',
      'format qcow2+size cannot be imported without snapshots',
      'cannot export volumes together with their snapshots in PVE::Storage::LVMPlugin',
    ],
  },
  {
    id: 'migration-disk-dependent',
    match: /as it's a clone of|': clone of '|owned by other (?:VM|guest)/,
    en: [
      'a disk depends on another guest',
      'The disk is a linked clone on a local storage, or belongs to another VMID.',
      'Move the disk to another storage, which makes a full copy, then migrate.',
    ],
    zh: [
      '某个磁盘依赖其他客户机',
      '该磁盘是本地存储上的链接克隆，或属于其他 VMID。',
      '请先将磁盘移到其他存储以生成完整副本，再迁移。',
    ],
    repairs: [moveDisk],
    examples: [
      "can't migrate 'a:base-900-disk-0/vm-210-disk-0' as it's a clone of 'base-900-disk-0'",
      "can't migrate local volume 'tank:subvol-210-disk-0': clone of 'basevol-900-disk-0'",
      'owned by other VM (owner = VM 210)',
    ],
  },
  {
    id: 'cpu-register-refused',
    match: /failed to set MSR/,
    unless: /migrat|incoming|loading/,
    during: ['start'],
    en: [
      'KVM refuses a feature of the VM’s CPU type',
      'This is common if the node is itself a VM.',
      'Choose a generic CPU type, and update the kernel and any outer hypervisor.',
    ],
    zh: [
      'KVM 拒绝了虚拟机 CPU 类型的某项特性',
      '节点本身是虚拟机时较常见。',
      '请选择通用 CPU 类型，并更新内核和外层虚拟化平台。',
    ],
    repairs: [editHardware],
    examples: ['kvm: error: failed to set MSR 0xe1 to 0x0\nstart failed: QEMU exited with code 1'],
  },
  {
    id: 'migration-cpu-differs',
    match:
      /failed to set MSR|config mismatch for flags|Putting registers after init|error while loading state for instance \S+ of device 'cpu'/,
    en: [
      'the node’s CPU does not accept the VM’s CPU state',
      'The CPU type host only migrates between identical CPUs.',
      'Choose a CPU type that all nodes support, and start the VM again.',
    ],
    zh: [
      '节点的 CPU 无法接受虚拟机的 CPU 状态',
      'host CPU 类型只能在相同的 CPU 之间迁移。',
      '请选择所有节点都支持的 CPU 类型，然后重新启动虚拟机。',
    ],
    repairs: [editHardware],
    examples: [
      'kvm: Putting registers after init: Failed to set special registers: Invalid argument',
      { type: 'qmigrate', log: 'kvm: error: failed to set MSR 0xe1 to 0x0' },
      'CPU custom-lab config mismatch for flags: local=+aes',
      "kvm: error while loading state for instance 0x0 of device 'cpu'",
    ],
  },
  {
    id: 'migration-network-missing',
    match: [
      /could not get migration ip|failed to get ip for node '[^']+' in network/,
      /configured on local node for network|local IP address in network/,
    ],
    en: [
      'a node has no unique address in the migration network',
      'Each node needs exactly one address in that network.',
      'Correct the node’s addresses, or the migration network in the cluster’s options.',
    ],
    zh: [
      '某个节点在迁移网络中没有唯一地址',
      '每个节点在该网络中必须恰好有一个地址。',
      '请更正节点的地址，或集群选项中的迁移网络。',
    ],
    repairs: [editNetwork],
    examples: [
      "could not get migration ip: no IP address configured on local node for network '192.0.2.0/24'",
      "failed to get ip for node 'elm' in network '192.0.2.0/24'",
      "Unable to get any local IP address in network '192.0.2.0/24'",
    ],
  },
  {
    id: 'migration-ha-rule',
    match: /not allowed on target node|on target node '[^']+' in negative affinity/,
    en: [
      'an HA rule forbids the target node',
      'An affinity rule keeps the guest away from it.',
      'Choose another node, or change the rule.',
    ],
    zh: ['HA 规则禁止使用目标节点', '某条亲和性规则不允许客户机在该节点上运行。', '请选择其他节点，或修改规则。'],
    repairs: [migrateGuest],
    examples: [
      "- resource 'vm:210' not allowed on target node 'elm'",
      "- resource 'vm:211' on target node 'elm' in negative affinity with resource 'vm:210'",
    ],
  },
  {
    id: 'volume-not-exportable',
    match: /no export formats for|cannot export volume '/,
    en: [
      'the source storage cannot export this disk',
      'The storage has no transfer format for the disk’s format or snapshots.',
      'Move the disk to another storage or to raw, migrate the VM while it runs, or use backup and restore.',
    ],
    zh: [
      '源存储无法导出此磁盘',
      '存储没有适用于该磁盘格式或快照的传输格式。',
      '请将磁盘移到其他存储或转为 raw、在线迁移，或使用备份和还原。',
    ],
    repairs: [moveDisk],
    examples: [
      "no export formats for 'nas:210/vm-210-disk-0.raw' - check storage plugin support!",
      "cannot export volume 'nas:210/vm-210-disk-0.raw'",
    ],
  },
  {
    id: 'target-is-source',
    match: /target is local node|Source and target must not be identical|unable to sync to local node/,
    en: [
      'the guest is already on the target node',
      'Source and target are the same.',
      'Choose another node, or leave out this step.',
    ],
    zh: ['客户机已在目标节点上', '源与目标相同。', '请选择其他节点，或跳过此步骤。'],
    manual: 'request',
    examples: ['target is local node.', 'Source and target must not be identical', 'unable to sync to local node'],
  },
  {
    id: 'migration-mapping-needed',
    match: /requires explicit storage mapping/,
    en: [
      'the remote migration lacks a target storage',
      'Storages are not matched by name.',
      'Name a target storage for each source storage.',
    ],
    zh: ['远程迁移缺少目标存储', '存储不会按名称匹配。', '请为每个源存储指定目标存储。'],
    manual: 'request',
    examples: ['remote migration requires explicit storage mapping!'],
  },
  {
    id: 'remote-migration-replicated',
    match: /cannot remote-migrate replicated/,
    en: [
      'a replicated guest cannot move to another cluster',
      'Replication only works within a cluster.',
      'Remove the job first, which also deletes the replica.',
    ],
    zh: ['已复制的客户机无法迁往其他集群', '复制仅在集群内有效。', '请先删除作业，副本也会被删除。'],
    repairs: [showReplication],
    examples: ['cannot remote-migrate replicated VM'],
  },
  {
    id: 'migration-local-cloud-init',
    match: /VM with local cloudinit disk/,
    en: [
      'the cloud-init drive is on a local storage',
      'This version of PVE cannot migrate it while the VM runs.',
      'Recreate the drive on a shared storage, or migrate while the VM is off.',
    ],
    zh: [
      'cloud-init 驱动器位于本地存储',
      '此 PVE 版本无法在线迁移该驱动器。',
      '请在共享存储上重建该驱动器，或关机后迁移。',
    ],
    repairs: [editHardware],
    examples: ["can't live migrate VM with local cloudinit disk. use a shared storage instead"],
  },
]
