import type { CauseDefinition } from '../../define-cause.ts'
import { editStorage, growDisk, moveDisk, retry, showDisks, updateNodes } from '../../repairs/index.ts'
import { isStorageAvailable, withStorage } from '../../storages.ts'

/** ZFS pools and datasets. */
export const zfs: readonly CauseDefinition[] = [
  {
    id: 'zfs-pool-missing',
    match: /cannot (?:import|open) '(?<pool>[^']+)': no such pool/,
    refine: withStorage,
    isGone: isStorageAvailable,
    unless: /previously in use from another|cannot import '[^']+': (?:I\/O error|one or more|insufficient)/,
    en: [
      'the node does not have the ZFS pool',
      '{{pool}} is on another node, or its disks are missing.',
      'Check the disks. If the pool only exists on some nodes, restrict the storage to them and choose another one here.',
    ],
    zh: [
      '节点上没有该 ZFS 池',
      '{{pool}} 位于其他节点，或其磁盘缺失。',
      '请检查磁盘。如果该池仅存在于部分节点，请将存储限定到这些节点，并在此处选择其他存储。',
    ],
    commands: ['zpool import'],
    repairs: [editStorage, showDisks],
    examples: ["could not activate storage 'tank', zfs error: cannot import 'tank': no such pool available"],
  },
  {
    id: 'zfs-pool-foreign',
    match: /pool was previously in use from another system|pool can be imported, use 'zpool import -f'/,
    en: [
      'the ZFS pool was last used by another system',
      'The pool was not exported there, and may still be in use.',
      'Make sure that no other system uses it, then import it by force. Two systems that import it at once destroy it.',
    ],
    zh: [
      'ZFS 池上次由其他系统使用',
      '该池未在那里导出，可能仍在使用。',
      '请确认没有其他系统在使用，然后强制导入。两个系统同时导入会损毁该池。',
    ],
    commands: ['zpool import -f POOL'],
    manual: 'shell',
    examples: [
      "cannot import 'tank': pool was previously in use from another system.",
      "The pool can be imported, use 'zpool import -f' to import the pool.",
    ],
  },
  {
    id: 'zfs-pool-faulted',
    match:
      /pool I\/O is currently suspended|cannot import '[^']+': (?:I\/O error|one or more devices is currently unavailable|insufficient replicas)/,
    en: [
      'the ZFS pool cannot use its disks',
      'Disks are missing or failing, or the pool’s metadata is damaged.',
      'Check cables, power and disks, then clear the pool’s errors or import it again. Copy the disks before you rewind or recreate the pool: both discard data.',
    ],
    zh: [
      'ZFS 池无法使用其磁盘',
      '磁盘缺失或故障，或者池的元数据已损坏。',
      '请检查线缆、电源和磁盘，然后清除池的错误或重新导入。回退或重建池都会丢弃数据，请先复制磁盘。',
    ],
    commands: ['zpool status -v'],
    repairs: [showDisks],
    examples: [
      "cannot open 'tank': pool I/O is currently suspended",
      "cannot import 'tank': one or more devices is currently unavailable",
    ],
  },
  {
    id: 'zfs-key-not-loaded',
    match: /encryption key not loaded|encryption root's key is not loaded|key must be loaded/,
    en: [
      'the ZFS dataset is still locked',
      'The encryption key was not loaded after the boot.',
      'Load the key and mount the datasets.',
    ],
    zh: ['ZFS 数据集仍处于锁定状态', '引导后尚未加载加密密钥。', '请加载密钥并挂载数据集。'],
    commands: ['zfs mount -a -l'],
    manual: 'secret',
    examples: [
      "cannot mount 'tank/a': encryption key not loaded",
      "cannot create 'tank/a': encryption root's key is not loaded or provided",
      'Parent key must be loaded.',
    ],
  },
  {
    id: 'zfs-encrypted-send',
    match: /may not be sent with properties without the raw flag/,
    inWarnings: true,
    en: [
      'PVE cannot send an encrypted ZFS dataset',
      'Replication and offline migration do not support ZFS encryption.',
      'Migrate the VM while it runs, move the disk to an unencrypted storage, or use backup and restore.',
    ],
    zh: [
      'PVE 无法发送加密的 ZFS 数据集',
      '复制和离线迁移不支持 ZFS 加密。',
      '请在虚拟机运行时迁移、将磁盘移到未加密的存储，或使用备份和还原。',
    ],
    repairs: [moveDisk],
    examples: ['cannot send tank/a@b: encrypted dataset tank/a may not be sent with properties without the raw flag'],
  },
  {
    id: 'zfs-not-mounted',
    match: /cannot mount '[^']+': directory is not empty|cannot open directory \S+subvol-\d+-disk-\d+: No such file/,
    en: [
      'the ZFS dataset is not mounted',
      'The pool may have been imported late, or the dataset is still encrypted.',
      'Check that the pool is imported and unlocked, then mount the datasets. If ZFS says that the directory is not empty, move those files away first.',
    ],
    zh: [
      'ZFS 数据集未挂载',
      '可能是池导入得太晚，或数据集尚未解锁。',
      '请确认池已导入并解锁，然后挂载数据集。如果 ZFS 提示目录非空，请先移走其中的文件。',
    ],
    commands: ['zfs mount -a'],
    manual: 'shell',
    examples: [
      "cannot mount '/tank': directory is not empty",
      'cannot open directory //tank/subvol-210-disk-0: No such file or directory',
    ],
  },
  {
    id: 'zvol-link-missing',
    match: /no zvol device link for '(?<name>[^']+)'/,
    en: [
      'the device of a ZFS volume did not appear',
      '{{name}} is not on this node, is still encrypted, or udev is behind.',
      'Check that the volume exists and that its key is loaded, then trigger udev and retry.',
    ],
    zh: [
      'ZFS 卷的设备未出现',
      '{{name}} 不在此节点上、仍未解密，或 udev 尚未处理。',
      '请检查该卷是否存在、密钥是否已加载，然后触发 udev 并重试。',
    ],
    commands: ['zfs list -t volume -o name,keystatus', 'udevadm trigger'],
    repairs: [retry],
    examples: ["timeout: no zvol device link for 'vm-210-disk-0' found after 300 sec."],
  },
  {
    id: 'zfs-too-slow',
    match: /command '(?:\S*\/)?z(?:fs|pool) [^']*' failed: got timeout/,
    en: [
      'the ZFS pool responds too slowly',
      'A command timed out, usually under heavy writes or a scrub.',
      'Retry under less load. If this recurs, look for a slow or failing disk.',
    ],
    zh: [
      'ZFS 池响应过慢',
      '命令超时，通常发生在大量写入或 scrub 期间。',
      '请在负载较低时重试。如果反复出现，请检查是否有缓慢或故障的磁盘。',
    ],
    repairs: [retry, showDisks],
    examples: ["command 'zfs snapshot tank/a@b' failed: got timeout"],
  },
  {
    id: 'zfs-size-unaligned',
    match: /must be a multiple of volume block size/,
    en: [
      'the size does not fit the ZFS block size',
      'A volume’s size must be a multiple of its block size.',
      'Round the size up to whole MiB.',
    ],
    zh: ['容量与 ZFS 块大小不匹配', '卷的容量必须是其块大小的整数倍。', '请将容量向上取整到 MiB。'],
    repairs: [growDisk],
    examples: ["zfs error: cannot create 'tank/a': volume size must be a multiple of volume block size"],
  },
  {
    id: 'zfs-dataset-missing',
    match: [
      /cannot open '(?![^']*(?:vm|base|subvol|basevol)-\d)(?<pool>[^'@]+)': dataset does not exist/,
      /cannot create '(?<pool>[^']+)\/[^'/]+': (?:parent does not exist|no such pool)/,
    ],
    refine: withStorage,
    en: [
      'the node does not have the storage’s ZFS dataset',
      '{{pool}} was removed or renamed, or only exists on other nodes.',
      'Import the pool or create the dataset, or restrict the storage to the nodes that have it.',
    ],
    zh: [
      '节点上没有该存储的 ZFS 数据集',
      '{{pool}} 已被删除或重命名，或仅存在于其他节点上。',
      '请导入池或创建该数据集，或将存储限定到拥有该数据集的节点。',
    ],
    repairs: [editStorage, showDisks],
    examples: [
      "zfs error: cannot open 'rpool/guests': dataset does not exist",
      "zfs error: cannot create 'tank/guests/vm-210-disk-0': parent does not exist",
    ],
  },
  {
    id: 'zfs-disks-differ',
    match: /contains devices of different sizes/,
    en: [
      'the disks for the ZFS pool differ in size',
      'A mirror or RAIDZ only uses as much of each as the smallest has.',
      'Use equal disks. zpool create -f accepts unequal ones, but also overwrites disks that hold data.',
    ],
    zh: [
      '用于 ZFS 池的磁盘容量不一致',
      '镜像或 RAIDZ 在每块磁盘上只能使用最小磁盘的容量。',
      '请使用容量相同的磁盘。zpool create -f 接受不同容量，但也会覆盖有数据的磁盘。',
    ],
    repairs: [showDisks],
    examples: ['mirror contains devices of different sizes'],
  },
  {
    id: 'zfs-origin-missing',
    match: /local origin for clone \S+ does not exist/,
    en: [
      'the target lacks the base of a linked clone',
      'The stream only holds the differences from the template.',
      'Make a full clone and send that, or send the template first.',
    ],
    zh: ['目标缺少链接克隆的基础卷', '数据流只包含与模板的差异。', '请创建完整克隆后发送，或先发送模板。'],
    repairs: [moveDisk],
    examples: ['cannot receive: local origin for clone tank/a@b does not exist'],
  },
  {
    id: 'zfs-target-exists',
    match: /new filesystem stream: destination (?:'\S+' exists|has snapshots)/,
    en: [
      'the target already has this dataset',
      'A full stream would overwrite it.',
      'Rename the dataset on the target, and retry. Forcing the transfer destroys its data.',
    ],
    zh: ['目标已有此数据集', '完整数据流会将其覆盖。', '请重命名目标上的数据集后重试。强制传输会销毁其数据。'],
    manual: 'shell',
    examples: ["cannot receive new filesystem stream: destination 'tank/a' exists"],
  },
  {
    id: 'zfs-features-differ',
    match: /stream has unsupported feature|pool must be upgraded to receive|unsupported version or feature/,
    en: [
      'this ZFS lacks a feature that the data uses',
      'The node’s ZFS is older than the data, or the pool does not have the feature enabled.',
      'Update the node and boot its newest kernel. Upgrading a pool cannot be undone, and can keep GRUB from booting.',
    ],
    zh: [
      '此 ZFS 缺少数据所用的特性',
      '节点的 ZFS 版本比数据旧，或者池未启用该特性。',
      '请更新节点并引导最新内核。升级池不可撤销，且可能导致 GRUB 无法引导。',
    ],
    repairs: [updateNodes],
    examples: [
      'cannot receive: stream has unsupported feature, feature flags = 1c0004 (unknown flags = 100000)',
      'cannot receive new filesystem stream: pool must be upgraded to receive this stream.',
      "cannot import 'tank': unsupported version or feature",
    ],
  },
  {
    id: 'zfs-pool-ambiguous',
    match: /more than one matching pool/,
    en: [
      'two ZFS pools have the same name',
      'An old disk or a guest’s disk carries the other one.',
      'Import the right pool by its numeric ID.',
    ],
    zh: ['两个 ZFS 池同名', '另一个池位于旧磁盘或客户机的磁盘上。', '请按数字 ID 导入正确的池。'],
    manual: 'shell',
    examples: ["cannot import 'tank': more than one matching pool"],
  },
  {
    id: 'zfs-has-dependents',
    match: /(?:filesystem|volume) has (?:children|dependent clones)/,
    rank: 'symptom',
    en: [
      'other datasets depend on this one',
      'The dataset has snapshots, children or clones.',
      'List them and check which are needed. A recursive removal destroys them all.',
    ],
    zh: [
      '其他数据集依赖于此数据集',
      '该数据集有快照、子数据集或克隆。',
      '请列出并确认哪些仍需要。递归删除会将其全部销毁。',
    ],
    manual: 'shell',
    examples: ["cannot destroy 'tank/a': volume has children"],
  },
]
