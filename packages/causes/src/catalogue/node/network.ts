import type { CauseDefinition } from '../../define-cause.ts'
import { editNetwork } from '../../repairs/index.ts'

/** Network settings that a node rejects. */
export const nodeNetwork: readonly CauseDefinition[] = [
  {
    id: 'gateway-twice',
    match: /gateway already exists on interface/,
    en: [
      'the node already has a default gateway',
      'Only one interface may have it.',
      'Leave the gateway empty on this interface.',
    ],
    zh: ['节点已有默认网关', '只能在一个接口上设置。', '请将此接口的网关留空。'],
    repairs: [editNetwork],
    examples: ["gateway: Default gateway already exists on interface 'vmbr0'."],
  },
  {
    id: 'port-already-used',
    match: /is already used on interface|can't be set on interface if bridged/,
    en: [
      'the network port is already in use',
      'A port belongs to one bridge or bond, and has no address itself.',
      'Use the existing bridge, a VLAN or another port. Moving the management port can cut off the node.',
    ],
    zh: [
      '网络端口已被使用',
      '端口只能属于一个网桥或绑定，且自身不能有地址。',
      '请使用现有网桥、VLAN 或其他端口。移动管理端口可能使节点断网。',
    ],
    repairs: [editNetwork],
    examples: [
      "port 'eno1' is already used on interface 'vmbr0'",
      "iface eno1 - ip address can't be set on interface if bridged in vmbr0",
    ],
  },
  {
    id: 'interface-parent-wrong',
    match: /- unable to find (?:slave|parent) '|wrong interface type on |bond-primary interface is not/,
    en: [
      'a bond or VLAN names an unusable interface',
      'The interface is missing or of the wrong type.',
      'Enter the card’s current name.',
    ],
    zh: ['绑定或 VLAN 引用了不可用的接口', '接口不存在或类型不对。', '请填写网卡当前的名称。'],
    repairs: [editNetwork],
    examples: [
      "bond 'bond0' - unable to find slave 'eno2'",
      "OVS bond 'bond0' - wrong interface type on slave 'vmbr0' ('bridge' != 'eth')",
      "bond 'bond0' - bond-primary interface is not a slave",
    ],
  },
  {
    id: 'interface-mtu-differs',
    match: /mtu \d+ is lower than '/,
    en: [
      'an interface has a larger MTU than the one below it',
      'The packets would not fit.',
      'Give both the same MTU.',
    ],
    zh: ['接口的 MTU 大于其下层接口', '数据包将无法通过。', '请为两者设置相同的 MTU。'],
    repairs: [editNetwork],
    examples: ["interface 'eno1' - mtu 1500 is lower than 'vlan5' - mtu 9000"],
  },
  {
    id: 'interface-name-too-long',
    match: /interface name \S+ is too long/,
    en: [
      'an interface’s name is too long',
      'Linux allows 15 characters, including the VLAN tag.',
      'Use a shorter name, or a VLAN-aware bridge.',
    ],
    zh: ['接口名称过长', 'Linux 最多允许 15 个字符（含 VLAN 标签）。', '请缩短名称，或使用 VLAN 感知网桥。'],
    repairs: [editNetwork],
    examples: ['the interface name enx001122334455.100 is too long'],
  },
  {
    id: 'sdn-no-free-address',
    match: /can't find any free ip/,
    en: [
      'the SDN subnet has no free address',
      'The DHCP range is missing or used up.',
      'Add or widen the range, and apply the SDN settings.',
    ],
    zh: ['SDN 子网没有空闲地址', 'DHCP 范围未设置或已用尽。', '请添加或扩大范围，并应用 SDN 设置。'],
    manual: 'request',
    examples: ["can't find any free ip in zone lab for IPv4"],
  },
]
