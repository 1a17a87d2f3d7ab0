import type { CauseDefinition } from '../define-cause.ts'
import {
  clearHaError,
  clearHaErrorAndStop,
  editOptions,
  forceStop,
  openGuest,
  removeGuest,
  setUpAgent,
  shutDownGuest,
  when,
} from '../repairs/index.ts'

/** Guests that are not in the state that an operation needs. */
export const guestState: readonly CauseDefinition[] = [
  {
    id: 'shutdown-ignored',
    match: /VM quit\/powerdown failed|container did not stop|command 'lxc-stop [^']*--nokill[^']*' failed/,
    en: [
      'the guest did not shut down in time',
      'The guest has ignored the request, or needs longer. A VM must handle ACPI or have a running guest agent.',
      'Shut it down from its console, or force it to stop. For a VM, install the guest agent.',
    ],
    zh: [
      '客户机未能按时关机',
      '客户机忽略了请求，或需要更长时间。虚拟机必须能处理 ACPI 或运行 Guest Agent。',
      '请在其控制台中关机，或强制停止。对于虚拟机，请安装 Guest Agent。',
    ],
    repairs: [forceStop, when(({ guest }) => guest?.kind === 'qemu', setUpAgent)],
    examples: ['TASK ERROR: VM quit/powerdown failed - got timeout'],
  },
  {
    id: 'agent-not-running',
    match: /guest agent is not running|No QEMU guest agent configured|'guest-ping' failed/i,
    rank: 'symptom',
    unless: /Backup of VM|^starting migration/,
    en: [
      'the guest agent does not respond',
      'The agent is not installed, not running, or not enabled for the VM.',
      'Install and start qemu-guest-agent in the guest, enable the option, then stop and start the VM.',
    ],
    zh: [
      'Guest Agent 无响应',
      'Agent 未安装、未运行，或未在虚拟机中启用。',
      '请在客户机中安装并启动 qemu-guest-agent，启用该选项，然后停止并启动虚拟机。',
    ],
    repairs: [setUpAgent],
    examples: ['500 QEMU guest agent is not running'],
  },
  {
    id: 'freeze-failed',
    match: /'guest-fsfreeze-(?:freeze|thaw)' failed/,
    rank: 'symptom',
    en: [
      'the guest could not freeze or thaw its file systems',
      'The guest agent hung or reported an error, often because of a loop or FUSE mount.',
      'Reset the guest if it hangs. Update its agent, or disable freezing in the VM’s agent options.',
    ],
    zh: [
      '客户机无法冻结或解冻文件系统',
      'Guest Agent 卡住或报错，通常由 loop 或 FUSE 挂载引起。',
      '如果客户机卡住，请重置。更新其 Agent，或在虚拟机的 Agent 选项中禁用冻结。',
    ],
    repairs: [editOptions],
    examples: ["ERROR: VM 210 qmp command 'guest-fsfreeze-thaw' failed - got timeout"],
  },
  {
    id: 'already-running',
    match: /(?:VM|CT) \d+ already running/,
    en: [
      'the guest is already running',
      'Another task has started it first.',
      'No start is needed. If the guest does not respond, stop and start it.',
    ],
    zh: ['客户机已在运行', '另一个任务已先将其启动。', '无需再次启动。如果客户机无响应，请停止后再启动。'],
    repairs: [openGuest],
    examples: ['VM 210 already running'],
  },
  {
    id: 'guest-must-be-stopped',
    match:
      /is running - destroy failed|unable to \w+ (?:vm|CT) \d+ ?[:-] (?:vm|container) is running|can't overwrite running|cannot move (?:TPM state while|volumes of a running)|clone of a running container is only possible|to template if \w+ is running/i,
    en: ['the guest is still running', 'This operation needs a stopped guest.', 'Shut the guest down, then retry.'],
    zh: ['客户机仍在运行', '此操作要求客户机已停止。', '请关闭客户机，然后重试。'],
    repairs: [shutDownGuest],
    examples: ['VM 210 is running - destroy failed'],
  },
  {
    id: 'guest-is-template',
    match: /you can't .{1,25} if (?:it's|vm is) a template/i,
    en: [
      'the guest is a template',
      'A template cannot be started, and has no snapshots.',
      'Clone the template and use the clone.',
    ],
    zh: ['该客户机是模板', '模板无法启动，也不能使用快照。', '请克隆该模板并使用克隆。'],
    repairs: [openGuest],
    examples: ["you can't start a vm if it's a template"],
  },
  {
    id: 'guest-protected',
    match: /protection mode enabled/,
    en: [
      'the guest is protected',
      'Protection prevents removing or overwriting the guest and its disks.',
      'If this is intended, disable protection in the guest’s options.',
    ],
    zh: ['客户机受保护', '保护功能禁止删除或覆盖客户机及其磁盘。', '如果确需执行，请在客户机选项中禁用保护。'],
    repairs: [editOptions],
    examples: ["can't remove VM 210 - protection mode enabled"],
  },
  {
    id: 'guest-not-on-node',
    match: /unable to find configuration file for|Configuration file '[^']+' does not exist|unable to find VM '\d+'/,
    en: [
      'the guest is not on this node',
      'The guest was migrated or removed, is of the other kind, or the node was renamed.',
      'Use the node that has the guest now, or remove the VMID from the job or script.',
    ],
    zh: [
      '客户机不在此节点上',
      '客户机已迁移、已删除、属于另一种类型，或节点已更名。',
      '请使用客户机当前所在的节点，或从作业、脚本中移除该 VMID。',
    ],
    manual: 'request',
    examples: ["Configuration file 'nodes/elm/qemu-server/210.conf' does not exist"],
  },
  {
    id: 'vmid-taken',
    match: /(?:VM|CT) \d+ already exists|config file already exists/,
    en: [
      'the VMID is taken',
      'Another guest has this VMID, possibly one that was created at the same moment.',
      'Choose a free VMID.',
    ],
    zh: ['VMID 已被占用', '另一个客户机（可能是同时创建的）正在使用此 VMID。', '请选择空闲的 VMID。'],
    manual: 'request',
    examples: ["unable to create VM 210 - VM 210 already exists on node 'elm'"],
  },
  {
    id: 'guest-still-referenced',
    match: /used in HA resources and purge|There is a replication job '[^']+' for guest/,
    en: [
      'HA or replication still uses the guest',
      'The guest cannot be removed while a job refers to it.',
      'Remove the guest together with its jobs (purge).',
    ],
    zh: ['HA 或复制仍在使用该客户机', '仍有作业引用该客户机，因此无法删除。', '请连同其作业一起删除客户机（清除）。'],
    repairs: [removeGuest],
    examples: ['unable to remove VM 210 - used in HA resources and purge parameter not set.'],
  },
  {
    id: 'ha-error-state',
    match: /service '\w+:\d+' in error state|service \w+:\d+ is in an error state/,
    en: [
      'the guest is in HA’s error state',
      'HA could not start or stop it, and accepts no requests for it.',
      'Fix the cause of the earlier failure, then clear the error by disabling the HA resource.',
    ],
    zh: [
      '客户机处于 HA 错误状态',
      'HA 无法启动或停止该客户机，且不再接受相关请求。',
      '请先解决此前失败的原因，再通过禁用 HA 资源清除错误。',
    ],
    repairs: [clearHaError, clearHaErrorAndStop],
    examples: ["service 'vm:210' in error state, must be disabled and fixed first"],
  },
  {
    id: 'unplug-refused',
    match: /error on hot-unplugging device|can't unplug (?:bootdisk|device)|error unplug memory module/,
    en: [
      'the guest does not release a device',
      'The device is in use, or the guest does not support hotplug.',
      'Release the device in the guest, or shut the VM down to apply the change.',
    ],
    zh: [
      '客户机未释放设备',
      '设备正在使用中，或客户机不支持热插拔。',
      '请在客户机中释放该设备，或关闭虚拟机以应用更改。',
    ],
    repairs: [shutDownGuest],
    examples: ["scsi1: hotplug problem - error on hot-unplugging device 'virtioscsi1' - still busy in guest?"],
  },
]
