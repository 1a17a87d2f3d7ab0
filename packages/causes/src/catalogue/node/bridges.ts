import type { CauseDefinition } from '../../define-cause.ts'
import { editHardware, editNetwork, startWithBridgeMtu } from '../../repairs/index.ts'

/** Bridges and VLANs to which a guest cannot be connected. */
export const bridges: readonly CauseDefinition[] = [
  {
    id: 'vlan-without-port',
    match: /no physical interface on bridge '(?<bridge>[^']+)'|vlan aware feature need/,
    en: [
      'the bridge cannot carry the VLAN',
      'A VLAN tag needs a VLAN-aware bridge, or one with a physical port.',
      'Make the bridge VLAN-aware, check its port’s name, or remove the tag from the card.',
    ],
    zh: [
      '网桥无法承载该 VLAN',
      'VLAN 标签需要支持 VLAN 感知的网桥，或带有物理端口的网桥。',
      '请为网桥启用 VLAN 感知、检查其端口名称，或移除网卡的标签。',
    ],
    repairs: [editNetwork, editHardware],
    examples: ["no physical interface on bridge 'vmbr2'", 'vlan aware feature need to be enabled to use trunks'],
  },
  {
    id: 'vlan-conflict',
    match:
      /interface \S+ already exist in bridge|can't add vlan tag \d+ to interface|unable to add (?:default )?vlan|vm vlans are not allowed on vnet/,
    en: [
      'the VLAN cannot be set up',
      'The VLAN is already used elsewhere on this port, or the port or VNet does not allow it.',
      'Connect the card to the existing VLAN’s bridge without a tag, or correct the bridge’s VLAN settings.',
    ],
    zh: [
      '无法配置该 VLAN',
      '此端口上的该 VLAN 已在别处使用，或端口、VNet 不允许使用。',
      '请将网卡不带标签地连接到现有 VLAN 的网桥，或更正网桥的 VLAN 设置。',
    ],
    repairs: [editHardware, editNetwork],
    examples: [
      'interface eno1.20 already exist in bridge vmbr20',
      "can't add vlan tag 20 to interface eno1 - command '/sbin/ip link add …' failed: exit code 2",
      "unable to add vlan 20 to interface tap210i0 - command '/sbin/bridge vlan add …' failed: exit code 255",
      'vm vlans are not allowed on vnet lab',
    ],
  },
  {
    id: 'bridge-unusable',
    match:
      /bridge '[^']+' is (?:not active|neither a linux)|ovs-vsctl: .*database connection failed|can't add ovs port/,
    en: [
      'the network bridge is not working',
      'The interface is down, is no bridge, or Open vSwitch is not running.',
      'Correct and apply the node’s network settings, or use another bridge.',
    ],
    zh: [
      '网桥无法工作',
      '该接口未启用、不是网桥，或 Open vSwitch 未运行。',
      '请更正并应用节点的网络设置，或使用其他网桥。',
    ],
    repairs: [editNetwork, editHardware],
    examples: [
      "bridge 'eno1' is neither a linux nor an OVS bridge!",
      'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)',
      "can't add ovs port 'tap210i0' - command '/usr/bin/ovs-vsctl …' failed: exit code 1",
    ],
  },
  {
    id: 'mtu-invalid',
    match: /(?<key>net\d+): MTU (?:size )?'(?<mtu>\d+)' is (?:bigger|smaller)/,
    en: [
      'a network card’s MTU does not fit the bridge',
      '{{key}} asks for an MTU of {{mtu}}.',
      'Remove the card’s MTU, or raise the bridge’s.',
    ],
    zh: ['网卡的 MTU 与网桥不匹配', '{{key}} 要求的 MTU 为 {{mtu}}。', '请移除网卡的 MTU 设置，或调高网桥的 MTU。'],
    repairs: [startWithBridgeMtu, editNetwork],
    examples: ["netdev net0: MTU '9000' is bigger than the bridge MTU '1500'"],
  },
  {
    id: 'sdn-dhcp-not-running',
    match: /uk\.org\.thekelleys\.dnsmasq\S* was not provided|missing 'dnsmasq' package/,
    en: [
      'the DHCP server of the SDN zone is not running',
      'The zone assigns addresses through dnsmasq.',
      'Install dnsmasq on the node, and apply the SDN settings again.',
    ],
    zh: [
      'SDN 区域的 DHCP 服务器未运行',
      '该区域通过 dnsmasq 分配地址。',
      '请在节点上安装 dnsmasq，然后重新应用 SDN 设置。',
    ],
    manual: 'shell',
    examples: [
      'The name uk.org.thekelleys.dnsmasq.lab was not provided by any .service files',
      "cannot reload with missing 'dnsmasq' package",
    ],
  },
  {
    id: 'bridge-port-missing',
    match: [/bridge port (?<port>\S+) does not exist/, /unable to find (?:bridge port|port) '(?<port>[^']+)'/],
    en: [
      'a bridge’s port does not exist',
      'The node has no card {{port}}. Names can change with the kernel, or when a card is added.',
      'Enter the card’s current name in the bridge.',
    ],
    zh: [
      '网桥的端口不存在',
      '节点上没有网卡 {{port}}。更换内核或添加扩展卡可能改变名称。',
      '请在网桥中填写网卡的当前名称。',
    ],
    commands: ['ip -br link'],
    repairs: [editNetwork],
    examples: ['error: vmbr0: bridge port enp3s0 does not exist', "bridge 'vmbr0' - unable to find bridge port 'eno1'"],
  },
]
