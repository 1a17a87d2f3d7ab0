import { withOption } from '@steward/pve-format'
import type { CauseDefinition } from '../../define-cause.ts'
import {
  changeAndStart,
  chooseAgain,
  editHardware,
  page,
  rebootNode,
  showJournal,
  startWithout,
} from '../../repairs/index.ts'
import { hasNo, withOnlyKey } from '../../settings.ts'

export const pci = /^hostpci\d+$/

const startWithoutPci = changeAndStart('remove-pci-devices-and-start', (config) =>
  Object.fromEntries(
    Object.keys(config)
      .filter((key) => pci.test(key))
      .map((key) => [key, null]),
  ),
)

/** PCI devices and virtual GPUs that are passed to a VM. */
export const pciPassthrough: readonly CauseDefinition[] = [
  {
    id: 'iommu-missing',
    match: /IOMMU not present|no iommu detected|Cannot open iommu_group|no iommu_group found/i,
    isGone: hasNo(pci),
    en: [
      'PCI passthrough needs an IOMMU',
      'The node’s IOMMU is missing or disabled.',
      'Enable VT-d or AMD-Vi in the firmware; Intel with a kernel before 6.8 also needs intel_iommu=on. Or remove the device.',
    ],
    zh: [
      'PCI 直通需要 IOMMU',
      '节点没有 IOMMU，或 IOMMU 已禁用。',
      '请在固件中启用 VT-d 或 AMD-Vi；Intel 平台在 6.8 之前的内核上还需要 intel_iommu=on。也可以移除该设备。',
    ],
    repairs: [editHardware, startWithoutPci],
    examples: [
      'cannot prepare PCI pass-through, IOMMU not present',
      'No IOMMU detected, please activate it.',
      'Cannot open iommu_group: No such file or directory',
      'kvm: vfio 0000:03:00.0: no iommu_group found: No such file or directory',
    ],
  },
  {
    id: 'pci-device-missing',
    match: /no pci device (?:found for|info for device) '(?<device>[^']+)'/i,
    refine: withOnlyKey(pci),
    isGone: hasNo(pci),
    en: [
      'a PCI device is missing',
      'The node has no device at {{device}}. Addresses change when cards are added or removed.',
      'Select the device again, or remove it from the VM.',
    ],
    zh: ['缺少 PCI 设备', '节点在 {{device}} 上没有设备。增减扩展卡会改变地址。', '请重新选择设备，或从虚拟机中移除。'],
    commands: ['lspci -nn'],
    repairs: [chooseAgain, editHardware, startWithout],
    examples: ["no PCI device found for '0000:03:00'"],
  },
  {
    id: 'pci-device-in-use',
    match:
      /PCI device '(?<device>[^']+)' (?:already in use by(?: running)?|is currently reserved for use by) VMID '(?<other>\d+)'/,
    refine: withOnlyKey(pci),
    en: [
      'a PCI device is already in use',
      'VM {{other}} has {{device}}.',
      'Shut down the VM that has it, or remove the device from this VM.',
    ],
    zh: [
      'PCI 设备已被占用',
      '虚拟机 {{other}} 正在使用 {{device}}。',
      '请关闭占用该设备的虚拟机，或从此虚拟机中移除该设备。',
    ],
    repairs: [page('show-vm', 'guests/{{other}}'), startWithout],
    examples: [
      "PCI device '0000:03:00.0' already in use by VMID '211'",
      "PCI device '0000:03:00.0' is currently reserved for use by VMID '211'",
      "PCI device '0000:03:00.0' already in use by running VMID '211'",
    ],
  },
  {
    id: 'pci-mapping-exhausted',
    match: /could not find a free device for '(?<key>hostpci\d+)'/,
    en: [
      'all devices of a PCI mapping are in use',
      'Running VMs have every device that {{key}} may take.',
      'Shut one of them down, or add a device to the mapping.',
    ],
    zh: [
      'PCI 映射中的设备均已被占用',
      '{{key}} 可用的设备都已被运行中的虚拟机占用。',
      '请关闭其中一台，或向映射中添加设备。',
    ],
    repairs: [editHardware, startWithout],
    examples: ["could not find a free device for 'hostpci0'"],
  },
  {
    id: 'iommu-group-busy',
    match: /\/dev\/vfio\/(?<group>\d+)'?: Device or resource busy/,
    refine: withOnlyKey(pci),
    en: [
      'another VM has the PCI device’s IOMMU group',
      'A group can only belong to one VM, and another process has opened group {{group}}.',
      'Shut down the VM that has a device of this group. To use both at once, move one card to another slot.',
    ],
    zh: [
      'PCI 设备所在的 IOMMU 组已被其他虚拟机占用',
      '一个组只能属于一台虚拟机，而组 {{group}} 已被其他进程打开。',
      '请关闭使用该组中设备的虚拟机。如需同时使用，请将其中一张卡移到其他插槽。',
    ],
    commands: ['fuser -v /dev/vfio/*'],
    repairs: [editHardware, startWithout],
    examples: ['kvm: vfio 0000:03:00.0: failed to open /dev/vfio/9: Device or resource busy'],
  },
  {
    id: 'pci-device-listed-twice',
    match: /assigned more than once|vfio .*device is already attached/,
    en: [
      'the VM has the same PCI device twice',
      'Two of its lines name the device. An address without a function, such as 01:00, already includes all functions.',
      'Remove one of the two lines.',
    ],
    zh: [
      '虚拟机重复添加了同一 PCI 设备',
      '有两行配置指向该设备。不带功能号的地址（如 01:00）已包含全部功能。',
      '请移除其中一行。',
    ],
    repairs: [editHardware],
    examples: ["device '0000:03:00.0' assigned more than once", 'kvm: vfio 0000:03:00.0: device is already attached'],
  },
  {
    id: 'vfio-not-bound',
    match: /vfio (?<device>[\da-f:.]+): (?:failed to open|Could not open) '?\/dev\/vfio\/\w+'?: No such file/,
    refine: withOnlyKey(pci),
    en: [
      'the PCI device is not bound to vfio-pci',
      'The node has no VFIO device for {{device}}: the module is not loaded, or another driver has kept the card.',
      'Load vfio-pci, and reserve the card for it at boot.',
    ],
    zh: [
      'PCI 设备未绑定到 vfio-pci',
      '节点上没有 {{device}} 对应的 VFIO 设备：模块未加载，或该卡仍被其他驱动占用。',
      '请加载 vfio-pci，并在引导时将该卡保留给它。',
    ],
    commands: ['lspci -nnk'],
    repairs: [showJournal, startWithout],
    examples: ['kvm: -device vfio-pci: vfio 0000:03:00.0: failed to open /dev/vfio/1: No such file or directory'],
  },
  {
    id: 'pci-device-refused',
    match: /vfio (?<device>[\da-f]{4}:[\da-f:.]+): error getting device from group \d+: No such device/,
    refine: withOnlyKey(pci),
    en: [
      'vfio-pci has not taken the PCI device',
      '{{device}} has another driver or none, has left the bus, or is a bridge, which cannot be passed through.',
      'Check its driver. If the card no longer answers, switch the node off and on.',
    ],
    zh: [
      'vfio-pci 未接管该 PCI 设备',
      '{{device}} 使用其他驱动或没有驱动、已从总线上消失，或是无法直通的桥接器。',
      '请检查其驱动。若该卡已无响应，请将节点断电后重新开机。',
    ],
    commands: ['lspci -nnk'],
    repairs: [showJournal, chooseAgain, startWithout],
    examples: ['kvm: vfio 0000:03:00.0: error getting device from group 9: No such device'],
  },
  {
    id: 'pci-vga-unsupported',
    match: [
      /id=(?<key>hostpci\d+).*failed getting region info for VGA region/,
      /device does not support requested feature x-vga|failed getting region info for VGA region/i,
    ],
    refine: withOnlyKey(pci),
    en: [
      'the card cannot be the primary GPU',
      'The option x-vga needs legacy VGA, which this device does not offer.',
      'Turn off “Primary GPU” for the device.',
    ],
    zh: ['该卡不能作为主 GPU', 'x-vga 选项需要传统 VGA，而该设备不提供。', '请关闭该设备的“主 GPU”选项。'],
    repairs: [
      changeAndStart('turn-off-x-vga-and-start', (config, { values: { key = '' } }) =>
        config[key] === undefined ? null : { [key]: withOption(config[key], 'x-vga', null) },
      ),
      editHardware,
    ],
    examples: [
      'kvm: -device vfio-pci,id=hostpci0,x-vga=on: vfio 0000:03:00.0: failed getting region info for VGA region index 8: Invalid argument',
      'device does not support requested feature x-vga',
    ],
  },
  {
    id: 'pci-msix-invalid',
    match:
      /vfio (?<device>[\da-f:.]+): (?:failed to add PCI capability 0x11|hardware reports invalid configuration, MSIX PBA)/,
    refine: withOnlyKey(pci),
    en: [
      'the PCI device reports an invalid MSI-X table',
      'The firmware of {{device}} has a fault that QEMU does not accept. Some NVMe and Wi-Fi cards have it.',
      'Update its firmware, or let QEMU move the table with its option x-msix-relocation. A disk can also be given to the VM as a drive.',
    ],
    zh: [
      'PCI 设备报告的 MSI-X 表无效',
      '{{device}} 的固件存在 QEMU 无法接受的缺陷，某些 NVMe 和 Wi-Fi 卡有此问题。',
      '请更新其固件，或用 QEMU 的 x-msix-relocation 选项移动该表。磁盘也可以作为驱动器提供给虚拟机。',
    ],
    repairs: [editHardware, startWithout],
    examples: [
      "kvm: vfio 0000:03:00.0: failed to add PCI capability 0x11[0x50]@0xb0: table & pba overlap, or they don't fit in BARs, or don't align",
      'kvm: vfio 0000:03:00.0: hardware reports invalid configuration, MSIX PBA outside of specified BAR',
    ],
  },
  {
    id: 'iommu-group-shared',
    match: /group (?<group>\d+) is not viable/,
    refine: withOnlyKey(pci),
    en: [
      'the PCI device shares its IOMMU group',
      'The node uses another device of group {{group}}.',
      'Move the card to another slot, or enable ACS in the firmware. Only pass through the whole group if the node needs none of its devices.',
    ],
    zh: [
      'PCI 设备与其他设备共用 IOMMU 组',
      '节点正在使用组 {{group}} 中的另一个设备。',
      '请更换插槽，或在固件中启用 ACS。仅当节点不需要组内任何设备时才直通整个组。',
    ],
    repairs: [editHardware, startWithout],
    examples: ['kvm: -device vfio-pci,host=0000:03:00.0: vfio 0000:03:00.0: group 9 is not viable'],
  },
  {
    id: 'iommu-refused',
    match: /failed to set (?:iommu for container|group container)/i,
    refine: withOnlyKey(pci),
    en: [
      'the kernel refuses to isolate the PCI device',
      'The platform lacks interrupt remapping, or its firmware reserves memory for the device (RMRR).',
      'The kernel’s log shows which. Update the firmware and check its IOMMU settings.',
    ],
    zh: [
      '内核拒绝隔离该 PCI 设备',
      '平台不支持中断重映射，或固件为该设备保留了内存（RMRR）。',
      '内核日志会说明具体原因。请更新固件并检查其 IOMMU 设置。',
    ],
    repairs: [showJournal, startWithout],
    examples: ['kvm: vfio 0000:03:00.0: Failed to set iommu for container: Operation not permitted'],
  },
  {
    id: 'mediated-device-failed',
    match: /vfio [\da-f]{8}-[\da-f-]{27}: (?!.*allocate memory)|could not set vgpu type|unable to reset vgpu type/,
    en: [
      'the node’s vGPU driver cannot start the virtual GPU',
      'The driver has refused the mediated device.',
      'Read the driver’s log (nvidia-vgpu-mgr for NVIDIA), and check its version and the profile. Keep the card bound to that driver.',
    ],
    zh: [
      '节点的 vGPU 驱动无法启动虚拟 GPU',
      '驱动拒绝了该中介设备。',
      '请查看驱动日志（NVIDIA 为 nvidia-vgpu-mgr），并检查驱动版本和 vGPU 类型。请保持显卡绑定该驱动。',
    ],
    repairs: [showJournal],
    examples: [
      'kvm: vfio 00000000-0000-0000-0000-000000000210: error getting device from group 9: Input/output error',
      "could not set vgpu type to '560' for '0000:03:00.0'",
      "unable to reset vgpu type for '0000:03:00.0'",
    ],
  },
  {
    id: 'mediated-type-missing',
    match:
      /does not support mediated devices|pci device '\S+' has no type|vgpu type '\S+' not available|no nvidia sysfs api|mediated device with multifunction/,
    en: [
      'the card does not offer this virtual GPU',
      'The vGPU driver is not loaded, or the type or function is wrong.',
      'Check the driver and the virtual functions, then select one function and a type that it lists.',
    ],
    zh: [
      '显卡不提供此虚拟 GPU',
      'vGPU 驱动未加载，或类型、功能有误。',
      '请检查驱动和虚拟功能，然后选择单个功能及其列出的类型。',
    ],
    repairs: [editHardware],
    examples: [
      "pci device '0000:03:00.0' does not support mediated devices",
      "pci device '0000:03:00.0' has no type 'nvidia-63'",
      "vgpu type '560' not available for '0000:03:00.0'",
      "no nvidia sysfs api for '0000:03:00.0'",
      'cannot use mediated device with multifunction device',
    ],
  },
  {
    id: 'pci-bind-failed',
    match: /Cannot bind (?<device>\S+) to vfio|can't unbind\/bind PCI group/i,
    refine: withOnlyKey(pci),
    en: [
      'the node does not release the PCI device',
      'The device could not be bound to vfio-pci.',
      'Load the vfio modules, bind only this device to vfio-pci at boot, and reboot. First check that the node does not need it for its disks or network.',
    ],
    zh: [
      '节点未释放该 PCI 设备',
      '无法将设备绑定到 vfio-pci。',
      '请加载 vfio 模块，在引导时仅将此设备绑定到 vfio-pci 并重启。请先确认节点的磁盘和网络不依赖该设备。',
    ],
    commands: ['lspci -nnk'],
    repairs: [startWithout],
    examples: ['Cannot bind 0000:03:00.0 to vfio', "can't unbind/bind PCI group to VFIO '0000:03:00.0'"],
  },
  {
    id: 'pci-reset-failed',
    match: /pci_irq_handler: Assertion|Unable to power on device, stuck in D3|can't reset pci device/i,
    refine: withOnlyKey(pci),
    en: [
      'the PCI device does not recover from a reset',
      'The device stays in a sleep state, which is common with some GPUs after their first use.',
      'Reboot the node. To prevent it, disable the device’s idle power state or use a reset workaround for the card.',
    ],
    zh: [
      'PCI 设备无法从重置中恢复',
      '设备停留在休眠状态，某些 GPU 在首次使用后常出现此问题。',
      '请重启节点。为避免再次发生，请禁用设备的空闲节能状态，或使用针对该卡的重置补丁。',
    ],
    repairs: [rebootNode, startWithout],
    examples: [
      'kvm: vfio: Unable to power on device, stuck in D3',
      "kvm: ../hw/pci/pci.c:1637: pci_irq_handler: Assertion `0 <= irq_num && irq_num < PCI_NUM_PINS' failed.",
      "can't reset PCI device '0000:03:00.0'",
    ],
  },
  {
    id: 'mediated-device-unavailable',
    match: /could not create (?:mediated device|'[^']+' for pci device)|has no available instances of/,
    refine: withOnlyKey(pci),
    en: [
      'no virtual GPU of this type is free',
      'All instances are in use, or the driver does not offer the type.',
      'Check that the driver is built for the running kernel, shut down another VM, or choose another type.',
    ],
    zh: [
      '没有该类型的空闲虚拟 GPU',
      '所有实例均已占用，或驱动不提供该类型。',
      '请检查驱动是否适用于当前内核、关闭另一台虚拟机，或选择其他类型。',
    ],
    repairs: [editHardware, startWithout],
    examples: [
      "pci device '0000:00:02.0' has no available instances of 'i915-GVTg_V5_4'",
      'could not create mediated device',
    ],
  },
  {
    id: 'rom-file-missing',
    match: /failed to find romfile "(?<path>[^"]+)"/,
    en: [
      'a device’s ROM file is missing',
      'The node has no {{path}}.',
      'Copy the file to /usr/share/kvm, or remove the romfile option.',
    ],
    zh: ['缺少设备的 ROM 文件', '节点上没有 {{path}}。', '请将文件复制到 /usr/share/kvm，或移除 romfile 选项。'],
    repairs: [editHardware],
    examples: ['kvm: -device vfio-pci: failed to find romfile "/usr/share/kvm/a.rom"'],
  },
  {
    id: 'legacy-igd-settings',
    match: /legacy IGD assignment (?<rule>.+)/,
    en: [
      'the VM’s settings do not allow legacy IGD',
      'Legacy IGD assignment {{rule}}.',
      'Use i440fx without a virtual display, or remove the legacy-igd option.',
    ],
    zh: [
      '虚拟机的设置不支持传统 IGD 模式',
      'PVE 报告的限制：{{rule}}。',
      '请使用 i440fx 且不配置虚拟显示设备，或移除 legacy-igd 选项。',
    ],
    repairs: [editHardware],
    examples: ['legacy IGD assignment is not compatible with q35'],
  },
  {
    id: 'pci-interrupt-shared',
    match: /(?:id=(?<key>hostpci\d+).*)?VFIO_DEVICE_SET_IRQS failure: Device or resource busy/,
    refine: withOnlyKey(pci),
    en: [
      'the PCI device shares its interrupt',
      'Another device of the node uses the same legacy IRQ.',
      'Find that device in the kernel’s log and disable it, or move the card to another slot.',
    ],
    zh: [
      'PCI 设备与其他设备共用中断',
      '节点上的另一设备使用了相同的传统 IRQ。',
      '请在内核日志中找出该设备并将其禁用，或将卡移到其他插槽。',
    ],
    repairs: [showJournal, startWithout],
    examples: ['vfio 0000:03:00.0: VFIO_DEVICE_SET_IRQS failure: Device or resource busy'],
  },
  {
    id: 'pci-memory-not-mapped',
    match: /vfio_\w*dma_map\(.*= -22|VFIO_MAP_DMA failed: Invalid/,
    rank: 'symptom',
    en: [
      'the IOMMU cannot map the memory of the PCI device',
      'Usually the VM uses wider addresses than the IOMMU.',
      'Limit the CPU’s guest-phys-bits to the IOMMU’s width (often 39), or disable Resizable BAR in the firmware.',
    ],
    zh: [
      'IOMMU 无法映射 PCI 设备的内存',
      '通常是虚拟机的地址宽度超过了 IOMMU。',
      '请将 CPU 的 guest-phys-bits 限制为 IOMMU 的宽度（常为 39），或在固件中禁用 Resizable BAR。',
    ],
    repairs: [editHardware],
    examples: [
      'kvm: VFIO_MAP_DMA failed: Invalid argument',
      'kvm: vfio_container_dma_map(0x55d0, 0x380000000000, 0x10000000, 0x7f00) = -22 (Invalid argument)',
    ],
  },
  {
    id: 'pci-passthrough-failed',
    match: [
      /: vfio (?<device>[\da-f:.]+): |vfio_(?:container_)?dma_map\(|VFIO_MAP_DMA/,
      /Verify all devices in group \d+ are bound|error getting device from group/,
    ],
    rank: 'inconclusive',
    refine: withOnlyKey(pci),
    en: [
      'QEMU could not attach a PCI device',
      'The kernel’s log has the reason.',
      'Look there for vfio, DMAR or AMD-Vi, and check that the device is bound to vfio-pci.',
    ],
    zh: [
      'QEMU 无法连接 PCI 设备',
      '原因记录在内核日志中。',
      '请在其中查找 vfio、DMAR 或 AMD-Vi，并检查设备是否已绑定到 vfio-pci。',
    ],
    repairs: [showJournal, startWithout],
    examples: [
      'kvm: -device vfio-pci: vfio 0000:03:00.0: failed to setup INTx fd: Operation not permitted',
      'kvm: vfio_dma_map(0x55d0, 0xc0000, 0x20000, 0x7f00) = -14 (Bad address)',
      'kvm: VFIO_MAP_DMA failed: Bad address',
      'Verify all devices in group 9 are bound to vfio-<bus> or pci-stub and not already in use',
      'error getting device from group 9: Invalid argument',
    ],
  },
]
