import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware, editOptions, moveDisk, rebootGuest, updateNodes } from '../../repairs/index.ts'

/** Options and devices that QEMU or qemu-server rejects. */
export const qemuOptions: readonly CauseDefinition[] = [
  {
    id: 'io-uring-unavailable',
    match: /Unable to use io_uring|failed to init linux io_uring|invalid aio option/,
    en: [
      'the node cannot use the disk’s I/O mode',
      'The kernel or QEMU does not provide io_uring.',
      'Set the disk’s Async IO to threads.',
    ],
    zh: ['节点无法使用磁盘的 I/O 模式', '内核或 QEMU 不提供 io_uring。', '请将磁盘的异步 IO 设为 threads。'],
    repairs: [editHardware],
    examples: [
      'kvm: -drive file=/a.raw: Unable to use io_uring: failed to init linux io_uring ring',
      'invalid aio option',
    ],
  },
  {
    id: 'qemu-property-unknown',
    match: /can't apply global|Property '[\w.-]+' not found/,
    en: [
      'this QEMU does not accept a property of a device or CPU',
      'The property usually comes from custom arguments for another version.',
      'Remove or correct it in args or the CPU flags, or update QEMU.',
    ],
    zh: [
      '此 QEMU 不接受设备或 CPU 的某个属性',
      '该属性通常来自针对其他版本的自定义参数。',
      '请在 args 或 CPU 标志中移除或更正，或更新 QEMU。',
    ],
    manual: 'shell',
    examples: ["kvm: can't apply global ICH9-LPC.a=off: Property 'ICH9-LPC.a' not found"],
  },
  {
    id: 'qemu-option-unknown',
    match:
      /is not a valid (?:device model|char driver) name|kvm: .*(?:invalid option|Invalid parameter|Parameter '\S+' (?:expects|is missing|is unexpected|does not accept))/,
    rank: 'symptom',
    en: [
      'this QEMU does not know an option or device',
      'The VM’s arguments do not fit the installed version.',
      'Correct it in args or the VM’s hardware. Otherwise update qemu-server and pve-qemu-kvm together.',
    ],
    zh: [
      '此 QEMU 不认识某个选项或设备',
      '虚拟机的参数与已安装版本不符。',
      '请在 args 或虚拟机硬件中更正。否则请同时更新 qemu-server 和 pve-qemu-kvm。',
    ],
    manual: 'shell',
    examples: [
      "'vmgenid' is not a valid device model name",
      "kvm: -device tpm-tis: 'tpm-tis' is not a valid device model name",
      "kvm: -drive file=/a.raw,speed=1: Invalid parameter 'speed'",
    ],
  },
  {
    id: 'qemu-file-missing',
    match:
      /kvm: -(?:acpitable|fw_cfg|smbios|object|readconfig|fsdev|virtfs) .*No such file|could not load PC BIOS|could not (?:load|open) kernel/,
    rank: 'symptom',
    en: [
      'a file in the VM’s arguments is missing',
      'QEMU cannot open it on this node.',
      'Provide the file, or correct its path in args.',
    ],
    zh: ['虚拟机参数中的文件不存在', 'QEMU 无法在此节点上打开该文件。', '请提供该文件，或在 args 中更正路径。'],
    manual: 'shell',
    examples: [
      "kvm: -acpitable file=/root/a.aml: can't open file /root/a.aml: No such file or directory",
      "qemu: could not load PC BIOS 'a.bin'",
      "qemu: could not load kernel '/root/vmlinuz': No such file or directory",
    ],
  },
  {
    id: 'qemu-too-old',
    match: [
      /Detected old QEMU binary|not supported by the running QEMU|requires QEMU (?:>=|version)/,
      /\(iothread=on\) can't use backup feature|detected old qemu-kvm binary/,
    ],
    en: [
      'the VM’s QEMU is too old for this',
      'A VM keeps the QEMU with which it was started.',
      'Update pve-qemu-kvm, then shut down and start the VM.',
    ],
    zh: ['虚拟机的 QEMU 版本过旧', '虚拟机会一直使用启动时的 QEMU。', '请更新 pve-qemu-kvm，然后关闭并启动虚拟机。'],
    repairs: [updateNodes],
    examples: [
      "Detected old QEMU binary ('2.1', at least 6.0 is required)",
      'PBS backups are not supported by the running QEMU version.',
      'cannot clone qcow2 EFI disk snapshot - requires QEMU >= 6.2',
      "disk 'scsi0' 'tank:vm-210-disk-0' (iothread=on) can't use backup feature with running QEMU …",
      'detected old qemu-kvm binary (2.1)',
    ],
  },
  {
    id: 'machine-version-too-old',
    match: /requires QEMU machine version|machine version \S+ or higher is required/,
    en: [
      'the VM’s machine version is too old',
      'A disk or feature needs a newer one.',
      'Raise the machine version. Windows may then detect new devices.',
    ],
    zh: ['虚拟机的机器类型版本过旧', '某个磁盘或功能需要更新的版本。', '请提高版本。Windows 随后可能识别出新设备。'],
    repairs: [editHardware],
    examples: [
      "storage for 'san:vm-210-disk-0.qcow2' is configured … - this requires QEMU machine version >= 10.0.",
      'scsi0: machine version 4.1~pve2 or higher is required to use more than 14 SCSI disks',
    ],
  },
  {
    id: 'balloon-too-large',
    match: /balloon value too large/,
    en: [
      'the minimum memory exceeds the VM’s memory',
      'The balloon setting is a lower limit.',
      'Lower it together with the memory.',
    ],
    zh: ['最小内存超过了虚拟机内存', 'balloon 设置是内存下限。', '请将其与内存一同调低。'],
    repairs: [editHardware],
    examples: ['balloon value too large (must be smaller than assigned memory)'],
  },
  {
    id: 'memory-hotplug-conflict',
    match: /hotplugging with custom NUMA|Memory hotplug does not work in combination/,
    en: [
      'memory hotplug conflicts with another setting',
      'Custom NUMA layouts and virtiofs exclude it.',
      'Disable memory hotplug.',
    ],
    zh: ['内存热插拔与其他设置冲突', '不能与自定义 NUMA 布局或 virtiofs 同用。', '请禁用内存热插拔。'],
    repairs: [editOptions],
    examples: [
      'cannot enable memory hotplugging with custom NUMA topology',
      'Memory hotplug does not work in combination with virtio-fs.',
    ],
  },
  {
    id: 'hotplug-failed',
    match:
      /hotplug problem - |can't hotplug device|error on hotplug device|error (?:hot|un)plugging cpu|add more memory than max mem|unable to hotplug/,
    unless: /network script|got timeout|Permission denied|Cannot allocate/,
    rank: 'symptom',
    en: [
      'the change could not be applied to the running guest',
      'Hotplug has failed.',
      'Make the change while the guest is off, or reboot it through PVE.',
    ],
    zh: ['无法对运行中的客户机应用更改', '热插拔失败。', '请在关机时更改，或通过 PVE 重启客户机。'],
    repairs: [rebootGuest],
    examples: [
      "net0: hotplug problem - error on hotplug device 'net0'",
      "can't hotplug device 'scsi1'",
      'error hotplugging cpu0',
      'you cannot add more memory than max mem 4194304 MB!',
      'unable to hotplug mp0: …',
    ],
  },
  {
    id: 'drive-medium-missing',
    match:
      /Device needs media, but drive is empty|explicit 'media=cdrom' is required|explicit media parameter is required|unable to change media type/,
    en: [
      'the drive has the wrong media type',
      'ISO images and empty drives must be CD drives.',
      'Attach it to a free slot with media=cdrom.',
    ],
    zh: ['驱动器的介质类型有误', 'ISO 镜像和空驱动器必须是光驱。', '请使用 media=cdrom 将其连接到空闲插槽。'],
    repairs: [editHardware],
    examples: [
      'kvm: -device ide-hd,id=ide2: Device needs media, but drive is empty',
      "explicit 'media=cdrom' is required for iso images",
      'scsi1: explicit media parameter is required for iso images',
      'unable to change media type',
    ],
  },
  {
    id: 'cloud-init-drive-twice',
    match: /cloud-init drive is already attached/,
    en: [
      'the VM already has a cloud-init drive',
      'A clone inherits the template’s.',
      'Use the slot of the existing drive, or remove that drive first.',
    ],
    zh: ['虚拟机已有 cloud-init 驱动器', '克隆会继承模板的驱动器。', '请使用现有驱动器的插槽，或先将其移除。'],
    repairs: [editHardware],
    examples: ["scsi1 - cloud-init drive is already attached at 'ide2'"],
  },
  {
    id: 'boot-device-unknown',
    match: /invalid bootorder:/,
    en: [
      'the boot order names a device that the VM lacks',
      'The disk is not attached, or has another name.',
      'Attach the disk first, or correct the boot order.',
    ],
    zh: ['引导顺序中的设备不存在', '磁盘未连接，或名称不同。', '请先连接磁盘，或更正引导顺序。'],
    repairs: [editOptions],
    examples: ["invalid bootorder: device 'scsi0' does not exist"],
  },
  {
    id: 'serial-console-missing',
    match: /unable to find a serial interface|serial interface '\w+' is not configured|wrong serial type on/,
    en: [
      'the VM has no serial port for the terminal',
      'The terminal needs a port of the type socket.',
      'Add a serial port, then shut down and start the VM.',
    ],
    zh: ['虚拟机没有供终端使用的串口', '终端需要 socket 类型的串口。', '请添加串口，然后关闭并启动虚拟机。'],
    repairs: [editHardware],
    examples: [
      'unable to find a serial interface',
      "serial interface 'serial1' is not configured",
      "wrong serial type on interface 'serial0'",
    ],
  },
  {
    id: 'spice-not-enabled',
    match: /no spice port/,
    en: ['the VM has no SPICE display', 'The console needs one.', 'Choose a SPICE display, or use noVNC.'],
    zh: ['虚拟机没有 SPICE 显示', '该控制台需要此显示类型。', '请选择 SPICE 显示，或使用 noVNC。'],
    repairs: [editHardware],
    examples: ['no spice port'],
  },
  {
    id: 'aio-needs-direct-io',
    match: /aio=native was specified, but it requires/,
    en: [
      'the disk’s I/O mode does not fit its cache mode',
      'Native I/O only works without the node’s cache.',
      'Choose “No cache”, or another Async IO mode.',
    ],
    zh: ['磁盘的 I/O 模式与缓存模式不符', 'native 模式不能使用节点缓存。', '请选择“无缓存”，或其他异步 IO 模式。'],
    repairs: [editHardware],
    examples: ['aio=native was specified, but it requires cache.direct=on, which was not specified.'],
  },
  {
    id: 'tap-device-unavailable',
    match: /could not open '?\/dev\/net\/tun|open vhost char device failed|vhost-net requested but could not/,
    en: [
      'the kernel cannot provide the VM’s network card',
      'The module tun or vhost_net is missing.',
      'Load both modules, or boot an installed PVE kernel.',
    ],
    zh: ['内核无法提供虚拟机的网卡', '缺少 tun 或 vhost_net 模块。', '请加载这两个模块，或引导已安装的 PVE 内核。'],
    manual: 'shell',
    examples: [
      'tap: open vhost char device failed: No such file or directory',
      'kvm: -netdev type=tap,id=net0: could not open /dev/net/tun: No such file or directory',
      'vhost-net requested but could not be initialized',
    ],
  },
  {
    id: 'tpm-format-wrong',
    match: /swtpm currently only supports 'raw'|tpmstate0: volume format is/,
    en: [
      'the TPM state must be a raw volume',
      'This version of PVE supports no other format.',
      'Move the TPM state to the format raw.',
    ],
    zh: ['TPM 状态必须是 raw 卷', '此 PVE 版本不支持其他格式。', '请将 TPM 状态移动为 raw 格式。'],
    repairs: [moveDisk],
    examples: [
      "swtpm currently only supports 'raw' state volumes",
      "tpmstate0: volume format is 'qcow2', only 'raw' is supported!",
    ],
  },
]
