import type { CauseDefinition } from '../../define-cause.ts'
import {
  mountStorage,
  editHardware,
  editStorage,
  ejectFromStorageAndStart,
  enableStorage,
  enableStorageAndStart,
  isStart,
  moveDisk,
  retry,
  showDisks,
  when,
} from '../../repairs/index.ts'
import { isStorageAvailable, withGuestStorage, withStorage } from '../../storages.ts'

/** Storages that cannot be used as they are configured. */
export const storageAvailability: readonly CauseDefinition[] = [
  {
    id: 'storage-disabled',
    match: [/storage '(?<storage>[^']+)' is disabled/, /Failed to run lxc\.hook\.pre-start/],
    isGone: isStorageAvailable,
    refine: withGuestStorage(({ state }) => state === 'disabled'),
    overrides: ['disk-missing'],
    en: [
      'the storage is disabled',
      '{{storage}} is disabled in the cluster’s settings.',
      'Enable the storage, or stop using it.',
    ],
    zh: ['存储已禁用', '{{storage}} 在集群设置中被禁用。', '请启用该存储，或不再使用。'],
    repairs: [enableStorageAndStart, when((context) => !isStart(context), enableStorage)],
    examples: [
      "storage 'nas' is disabled",
      {
        log: 'lxc_init: 845 Failed to run lxc.hook.pre-start',
        known: {
          guest: { kind: 'lxc', config: { rootfs: 'nas:210/vm-210-disk-0.raw' } },
          storages: [{ storage: 'nas', type: 'nfs', state: 'disabled', usedPercent: null, location: null }],
        },
      },
    ],
  },
  {
    id: 'storage-offline',
    match: [/storage '(?<storage>[^']+)' is not (?:online|available$)/, /Failed to run lxc\.hook\.pre-start/],
    isGone: isStorageAvailable,
    refine: withGuestStorage(({ state }) => state === 'unavailable'),
    overrides: ['disk-missing'],
    en: [
      'the storage is offline',
      'The node could not reach {{storage}}.',
      'Check that its server is running and reachable from the node. If the server boots more slowly than the node, delay the guests’ start.',
    ],
    zh: [
      '存储已离线',
      '节点无法访问 {{storage}}。',
      '请检查其服务器是否在运行且节点可以访问。如果服务器比节点启动得慢，请延迟客户机的启动。',
    ],
    repairs: [ejectFromStorageAndStart, editStorage, retry],
    examples: [
      "storage 'nas' is not online",
      {
        log: 'lxc_init: 845 Failed to run lxc.hook.pre-start',
        known: {
          guest: { kind: 'lxc', config: { rootfs: 'nas:210/vm-210-disk-0.raw' } },
          storages: [{ storage: 'nas', type: 'nfs', state: 'unavailable', usedPercent: null, location: null }],
        },
      },
    ],
  },
  {
    id: 'storage-missing',
    match: /storage (?:ID )?'(?<storage>[^']+)' does not exist/,
    isGone: isStorageAvailable,
    en: [
      'the storage does not exist',
      '{{storage}} was removed or renamed, or belongs to another cluster.',
      'Choose another storage, or add one with this name again.',
    ],
    zh: ['存储不存在', '{{storage}} 已被删除或重命名，或属于其他集群。', '请选择其他存储，或重新添加同名存储。'],
    repairs: [ejectFromStorageAndStart, editHardware],
    examples: ["storage 'old' does not exist"],
  },
  {
    id: 'storage-not-on-node',
    match: /storage '(?<storage>[^']+)' is not available on node '(?<target>[^']+)'/,
    en: [
      'the storage is restricted to other nodes',
      '{{storage}} is not enabled for {{target}}.',
      'Choose a storage that this node has, or add the node to the storage if it can reach it.',
    ],
    zh: [
      '存储仅限其他节点使用',
      '{{storage}} 未对 {{target}} 启用。',
      '请选择该节点拥有的存储；如果节点可以访问此存储，也可将其加入存储的节点列表。',
    ],
    repairs: [editStorage, moveDisk],
    examples: ["storage 'fast' is not available on node 'elm'"],
  },
  {
    id: 'storage-not-mounted',
    match:
      /(?:storage '(?<storage>[^']+)' - directory is )?expected to be a mount point but is not mounted: '(?<path>[^']+)'/,
    refine: withStorage,
    isGone: isStorageAvailable,
    en: [
      'the storage’s disk is not mounted',
      'Nothing is mounted at {{path}}.',
      'Connect the disk and mount it. If it belongs to another node, restrict the storage to that node.',
    ],
    zh: [
      '存储的磁盘未挂载',
      '{{path}} 上没有挂载任何内容。',
      '请连接并挂载磁盘。如果磁盘属于其他节点，请将存储限定到该节点。',
    ],
    commands: ['mount {{path}}'],
    repairs: [mountStorage, showDisks, editStorage],
    examples: [
      "unable to activate storage 'usb' - directory is expected to be a mount point but is not mounted: '/mnt/pve/usb'",
    ],
  },
  {
    id: 'storage-directory-unreachable',
    match: [
      /directory '(?<path>[^']+)' does not exist or is unreachable/,
      /mkdir (?<path>\/mnt\/[^: ]+): (?:File exists|Host is down|No such device)/,
    ],
    refine: withStorage,
    isGone: isStorageAvailable,
    en: [
      'the storage’s directory cannot be reached',
      '{{path}} is missing, or its mount hangs.',
      'Check the server or disk behind it. Unmount a stale share; PVE then mounts it again.',
    ],
    zh: [
      '无法访问存储的目录',
      '{{path}} 不存在，或其挂载已卡住。',
      '请检查其对应的服务器或磁盘。卸载失效的共享后，PVE 会重新挂载。',
    ],
    repairs: [editStorage],
    examples: [
      'mkdir /mnt/pve/nas: File exists at DirPlugin.pm line 96.',
      "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable",
    ],
  },
  {
    id: 'storage-content-not-allowed',
    match: [
      /storage '(?<storage>[^']+)' does not support (?:content|vm images|container|backups|templates|CT|'\w+' content)/i,
      /content[- ]type '\w+' is not available (?:or configured )?on storage '(?<storage>[^']+)'/i,
      /can't use storage (?:'(?<storage>[^']+)'|type '\w+') for backup|can't upload to storage type|is not configured for content-type/,
      /storage '(?<storage>[^']+)' (?:does not allow content type|cannot store)|storage (?:\S+ )?does not support (?:vm images|templates)/,
      /unable to create containers on storage type/,
    ],
    en: [
      'the storage does not allow this content',
      'The content type is not enabled for the storage, or its type cannot hold it.',
      'Enable the content type in the storage’s settings, or use another storage.',
    ],
    zh: [
      '存储不允许此类内容',
      '该存储未启用此内容类型，或其类型无法保存此类内容。',
      '请在存储设置中启用该内容类型，或使用其他存储。',
    ],
    repairs: [editStorage],
    examples: [
      "storage 'local' does not support content-type 'images'",
      "storage 'local' does not allow content type 'rootdir' (Container)",
      "content type 'rootdir' is not available on storage 'nas'",
      "can't use storage 'nas' for backups - wrong content type",
      "can't upload to storage type 'lvmthin'",
      "storage 'nas' is not configured for content-type 'vztmpl'",
      'Storage does not support templates!',
      "unable to create containers on storage type 'iscsi'",
    ],
  },
  {
    id: 'storage-name-taken',
    match: /storage ID '(?<storage>[^']+)' already (?:defined|exists)/,
    en: [
      'a storage with this name exists',
      'Storage names such as {{storage}} apply to the whole cluster.',
      'Choose another name, or add this node to the existing storage.',
    ],
    zh: ['已存在同名存储', '{{storage}} 等存储名称在整个集群中唯一。', '请选择其他名称，或将此节点加入现有存储。'],
    repairs: [editStorage],
    examples: ["create storage failed: storage ID 'tank' already defined"],
  },
]
