import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware } from '../../repairs/index.ts'

/** Templates and their clones. */
export const clones: readonly CauseDefinition[] = [
  {
    id: 'template-has-clones',
    match: [
      /is still in use by linked clone|referenced by linked clone/,
      /cannot destroy '[^']*\/base(?:vol)?-[^']+': \w+ has dependent clones/,
    ],
    en: [
      'linked clones depend on this template',
      'Their disks are based on the template’s.',
      'Keep the template, or move the clones’ disks to another storage, which makes them independent.',
    ],
    zh: [
      '链接克隆依赖此模板',
      '这些克隆的磁盘基于该模板的磁盘。',
      '请保留模板，或将克隆的磁盘移到其他存储，使其独立。',
    ],
    manual: 'request',
    examples: [
      "base volume 'local:base-900-disk-0' is still in use by linked cloned",
      'referenced by linked clone(s)',
      "zfs error: cannot destroy 'tank/base-900-disk-0': volume has dependent clones",
    ],
  },
  {
    id: 'clone-bind-mount',
    match: /unable to clone mount ?po?int/,
    en: [
      'a bind mount cannot be cloned',
      'PVE only copies its own volumes.',
      'Remove the bind mount from the settings, clone, and add it again.',
    ],
    zh: ['无法克隆绑定挂载', 'PVE 只复制自己管理的卷。', '请先从设置中移除绑定挂载，克隆后再添加。'],
    repairs: [editHardware],
    examples: ["unable to clone mountpoint 'mp0' (type bind)"],
  },
  {
    id: 'clone-unsupported',
    match: [
      /(?:Linked|Full) clone feature .{0,120}not (?:supported|available)|not allowed for linked clones|Template feature is not available/,
      /can't (?:clone|create base) images in|only works on base images|does not support clone_image|cannot copy volumes of type/,
    ],
    en: [
      'this kind of clone is not possible',
      'Linked clones stay on a storage that supports them. Bind mounts, and snapshots on some storages, cannot be copied.',
      'Make a full clone of the current state, without bind mounts and passed-through disks.',
    ],
    zh: [
      '无法进行此类克隆',
      '链接克隆只能留在支持该功能的存储上。绑定挂载以及某些存储上的快照无法复制。',
      '请对当前状态做完整克隆，且不包含绑定挂载和直通磁盘。',
    ],
    manual: 'request',
    examples: [
      "Linked clone feature is not supported for 'slow:vm-900-disk-0' (scsi0)",
      "parameter 'storage' not allowed for linked clones",
      "Template feature is not available for 'nas:210/vm-210-disk-0.raw'",
      "can't clone images in lvm storage",
      'clone_image only works on base images',
      'this storage type does not support clone_image on snapshot',
      'cannot copy volumes of type bind',
    ],
  },
  {
    id: 'clone-needs-shared-storage',
    match: /can't clone (?:VM |CT )?to (?:non-shared storage|node '[^']+' \((?:VM|CT) uses local)/,
    en: [
      'cloning to another node needs shared storage',
      'The source’s or the clone’s disks are on a local storage.',
      'Clone on the same node, then migrate the clone.',
    ],
    zh: ['克隆到其他节点需要共享存储', '源或克隆的磁盘位于本地存储上。', '请先在同一节点上克隆，再迁移克隆。'],
    manual: 'request',
    examples: ["can't clone VM to node 'elm' (VM uses local storage)"],
  },
  {
    id: 'base-disk-immutable',
    match: /Could not open '(?<path>[^']*\/base-\d+-[^']+)': Operation not permitted/,
    manual: 'request',
    en: [
      'the disk belongs to a template',
      'PVE has made {{path}} immutable.',
      'Make a full clone and use that. Writing to this disk would damage all its linked clones.',
    ],
    zh: [
      '该磁盘属于模板',
      'PVE 已将 {{path}} 设为不可更改。',
      '请创建完整克隆并使用该克隆。写入此磁盘会损坏其所有链接克隆。',
    ],
    examples: ["kvm: Could not open '/var/lib/vz/images/900/base-900-disk-0.qcow2': Operation not permitted"],
  },
]
