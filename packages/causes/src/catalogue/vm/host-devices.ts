import type { CauseDefinition } from '../../define-cause.ts'
import { chooseAgain, editHardware, startWith, startWithout } from '../../repairs/index.ts'
import { hasNo, isBackOrUnused, withKeyOf, withOnlyKey } from '../../settings.ts'
import { pci } from './pci-passthrough.ts'

const usb = /^usb\d+$/
const mapped = /^(?:hostpci|usb|virtiofs)\d+$/

/** Resource mappings, USB devices, ports and drives of the node that are passed to a VM. */
export const hostDevices: readonly CauseDefinition[] = [
  {
    id: 'mapping-missing',
    match:
      /device mapping not found for '(?<device>[^']+)'|missing mapped devices|Directory ID \S+ does not exist|No directory mapping for node/,
    refine: withOnlyKey(mapped),
    isGone: hasNo(mapped),
    en: [
      'a resource mapping is missing on the node',
      'The mapping was removed, or has no entry for this node.',
      'Add the node to the mapping, or remove the device from the VM.',
    ],
    zh: ['节点上缺少资源映射', '该映射已被删除，或没有此节点的条目。', '请将节点加入映射，或从虚拟机中移除该设备。'],
    repairs: [editHardware, startWithout],
    examples: [
      "USB device mapping not found for 'stick'",
      "can't migrate to 'elm': missing mapped devices hostpci0",
      'Directory ID photos does not exist.',
      'No directory mapping for node elm.',
    ],
  },
  {
    id: 'mapping-outdated',
    match: [
      /(?<bus>PCI|USB|directory)(?: device)? [Mm]apping invalid/,
      /(?:pci|usb) device '\S+' not found|'(?:id|iommugroup|subsystem-id)' does not match for/,
    ],
    refine: (context) => withOnlyKey({ PCI: pci, USB: usb }[String(context.values['bus'])] ?? /^virtiofs/)(context),
    en: [
      'a resource mapping no longer matches the node',
      'The device is gone, or its address or IOMMU group has changed.',
      'Connect the device and select it again in the mapping, or remove it from the VM.',
    ],
    zh: [
      '资源映射与节点不再匹配',
      '设备已不存在，或其地址、IOMMU 组已改变。',
      '请连接设备并在映射中重新选择，或从虚拟机中移除。',
    ],
    repairs: [editHardware, startWithout],
    examples: [
      "PCI device mapping invalid (hardware probably changed): 'iommugroup' does not match for 'gpu' (9 != 11)",
      "pci device '0000:03:00.0' not found",
    ],
  },
  {
    id: 'usb-device-unusable',
    match: /failed to (?:find|open) host usb device|no usb id or path given/,
    refine: withOnlyKey(usb),
    isGone: hasNo(usb),
    en: [
      'a USB device cannot be attached',
      'The node does not have the device, or cannot open it.',
      'Plug it in again, or select it again.',
    ],
    zh: ['无法连接 USB 设备', '节点上没有该设备，或无法打开它。', '请重新插入，或重新选择该设备。'],
    repairs: [chooseAgain, editHardware, startWithout],
    examples: ['kvm: -device usb-host,id=usb0: failed to find host usb device 1:4', 'no usb id or path given'],
  },
  {
    id: 'usb-ports-exceeded',
    match: /using (?<key>usb\d+) is only possible with/,
    isGone: hasNo(usb),
    en: [
      'the VM has too few USB ports',
      'The VM has {{key}}, but this machine version and system type only allow usb0 to usb4.',
      'Use a lower number, or machine version 7.1 or later with a current system type.',
    ],
    zh: [
      '虚拟机的 USB 端口不足',
      '其机器类型版本和系统类型只允许 usb0 到 usb4，而它使用了 {{key}}。',
      '请改用较小的编号，或使用 7.1 及以上的机器类型版本和较新的系统类型。',
    ],
    repairs: [editHardware, startWithout],
    examples: ['using usb6 is only possible with machine type >= 7.1 and ostype l26 or windows > 7'],
  },
  {
    id: 'port-missing',
    match: [
      /no such (?<kind>serial|parallel) device/,
      /-chardev (?<kind>serial|parallel),id=(?<key>\w+),.*Could not open/,
    ],
    refine: (context) => withOnlyKey(context.values['kind'] === 'serial' ? /^serial\d/ : /^parallel\d/)(context),
    en: [
      'a serial or parallel port is missing',
      'The VM uses a port that the node does not have.',
      'Plug the adapter in, correct its path, or remove the port from the VM.',
    ],
    zh: ['缺少串口或并口', '虚拟机使用了节点上不存在的端口。', '请插入适配器、更正其路径，或从虚拟机中移除该端口。'],
    repairs: [editHardware, startWithout],
    examples: [
      'TASK ERROR: no such serial device',
      "kvm: -chardev serial,id=serial0,path=/dev/ttyS4: Could not open '/dev/ttyS4': No such file or directory",
    ],
  },
  {
    id: 'rng-source-missing',
    match: /cannot create VirtIO RNG device|with passed-through RNG device/,
    en: [
      'the source of random numbers is missing',
      'The node has no usable hardware generator.',
      'Use /dev/urandom as the source.',
    ],
    zh: ['缺少随机数源', '节点上没有可用的硬件随机数生成器。', '请使用 /dev/urandom 作为来源。'],
    repairs: [startWith('use-dev-urandom-and-start', { rng0: 'source=/dev/urandom' })],
    examples: [
      "cannot create VirtIO RNG device: source file '/dev/hwrng' doesn't exist",
      "Cannot start VM with passed-through RNG device: '/dev/hwrng' exists, but …",
    ],
  },
  {
    id: 'host-disk-missing',
    match:
      /(?:Could not open|stat for) '(?<path>\/dev\/(?:disk\/|sd|nvme|sr|cdrom)[^']*)'(?::| failed -) No (?:such file|medium)/,
    refine: withKeyOf('path'),
    isGone: isBackOrUnused('path'),
    en: [
      'a passed-through drive is missing',
      '{{path}} is disconnected, empty, or has another name now.',
      'Connect the drive, use its name in /dev/disk/by-id, or remove it from the VM.',
    ],
    zh: [
      '缺少直通的驱动器',
      '{{path}} 已断开、没有介质，或名称已改变。',
      '请连接驱动器、使用其在 /dev/disk/by-id 中的名称，或从虚拟机中移除。',
    ],
    repairs: [editHardware, startWithout],
    examples: ["stat for '/dev/disk/by-id/ata-X' failed - No such file or directory"],
  },
]
