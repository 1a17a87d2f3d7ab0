export const networkTexts = {
  'card-missing': {
    impact: 'network',
    title: ['no network card', '没有网卡'],
    detail: ['The guest’s hardware has no network device.', '客户机的硬件中没有网络设备。'],
    remedy: ['Add a network device.', '请添加网络设备。'],
  },
  'card-disconnected': {
    impact: 'network',
    title: ['{{card}} is disconnected', '{{card}} 已断开'],
    detail: [
      'The card is set to “Disconnect”, which acts like a pulled cable.',
      '网卡被设为“断开”，相当于拔掉了网线。',
    ],
    remedy: ['Connects the card, without a reboot.', '连接网卡，无需重启。'],
  },
  'card-without-driver': {
    impact: 'network',
    title: ['no driver for {{card}}', '{{card}} 缺少驱动'],
    detail: ['The guest does not list its {{model}} card.', '客户机未列出其 {{model}} 网卡。'],
    remedy: [
      'Install the driver in the guest, or use a model that it knows.',
      '请在客户机中安装驱动，或改用其支持的型号。',
    ],
  },
  'card-not-configured': {
    impact: 'network',
    title: ['{{device}} is not set up inside', '{{device}} 未在系统内配置'],
    detail: [
      'The card has no address and sends nothing. After a clone or import, cloud-init often has no address for it, or the guest’s settings name the old card.',
      '网卡没有地址，也未发送数据。克隆或导入后，常见原因是 cloud-init 未设置其地址，或系统内的设置仍指向旧网卡。',
    ],
    remedy: [
      'In the console, bring {{device}} up, and name it in the guest’s network settings.',
      '请在控制台启用 {{device}}，并在系统的网络设置中使用该名称。',
    ],
  },
  'mac-filtered': {
    impact: 'network',
    title: ['the MAC filter drops its packets', 'MAC 过滤丢弃了数据包'],
    detail: [
      'The guest does not use {{mac}}, the only address that PVE’s firewall allows on {{card}}.',
      '客户机未使用 {{mac}}，而 PVE 防火墙在 {{card}} 上只允许该地址。',
    ],
    remedy: ['Use that address in the guest, or disable the MAC filter.', '请在客户机中使用该地址，或禁用 MAC 过滤。'],
  },
  'firewall-blocks-outgoing': {
    impact: 'outside',
    title: ['the firewall blocks {{traffic}}', '防火墙阻止了 {{traffic}}'],
    detail: [
      'PVE’s firewall drops what the guest sends to port {{port}}.',
      'PVE 防火墙丢弃了客户机发往端口 {{port}} 的数据。',
    ],
    remedy: ['Allow it in the guest’s firewall.', '请在客户机的防火墙中放行。'],
  },
  'bridge-missing': {
    impact: 'network',
    title: ['{{card}} has no bridge', '{{card}} 没有可用的网桥'],
    detail: ['The card is not attached to a bridge that exists on {{node}}.', '网卡未连接到 {{node}} 上现有的网桥。'],
    remedy: ['Choose a bridge of this node.', '请选择此节点上的网桥。'],
  },
  'vlan-not-on-bridge': {
    impact: 'network',
    title: ['VLAN {{tag}} is not on {{bridge}}', '{{bridge}} 不承载 VLAN {{tag}}'],
    detail: [
      '{{bridge}} only passes these VLANs to its uplink: {{vids}}.',
      '{{bridge}} 只向上行链路转发以下 VLAN：{{vids}}。',
    ],
    remedy: [
      'Change the tag, or add the VLAN to the bridge, the switch and the router.',
      '请更改标签，或在网桥、交换机和路由器上添加该 VLAN。',
    ],
  },
  'vlan-not-carried': {
    impact: 'network',
    title: ['nothing answers in VLAN {{tag}}', 'VLAN {{tag}} 内无任何响应'],
    detail: [
      'The guest gets no reply in this VLAN. The switch port of {{node}} may not carry it.',
      '客户机在此 VLAN 中收不到回复。{{node}} 所连的交换机端口可能未承载该 VLAN。',
    ],
    remedy: [
      'Remove the tag, or add the VLAN to the switch and the router.',
      '请移除标签，或在交换机和路由器上添加该 VLAN。',
    ],
  },
  'subnet-elsewhere': {
    impact: 'network',
    title: ['{{card}} is on {{own}}, apart from its subnet', '{{card}} 位于 {{own}}，与其子网隔离'],
    detail: [
      'The other hosts in the subnet of {{cidr}} are on {{usual}}.',
      '{{cidr}} 所在子网的其他主机都位于 {{usual}}。',
    ],
    remedy: ['Moves the card there, without a reboot.', '将网卡移到该网络，无需重启。'],
  },
  'port-detached': {
    impact: 'network',
    title: ['its port is no longer on {{bridge}}', '端口已脱离 {{bridge}}'],
    detail: [
      '{{port}} belongs to no bridge. That happens when the node’s network service is restarted.',
      '{{port}} 不属于任何网桥。重启节点的网络服务后会出现这种情况。',
    ],
    remedy: ['Attaches the port again, without a reboot.', '重新接入端口，无需重启。'],
  },
  'docker-on-node': {
    impact: 'network',
    title: ['Docker on {{node}} drops its packets', '{{node}} 上的 Docker 丢弃了数据包'],
    detail: [
      'Docker has set the node to drop forwarded packets, including those on PVE’s bridges.',
      'Docker 将节点设为丢弃转发的数据包，包括 PVE 网桥上的数据包。',
    ],
    remedy: [
      'Move Docker into a guest, or run on the node: iptables -I DOCKER-USER -i {{bridge}} -o {{bridge}} -j ACCEPT',
      '请将 Docker 移入客户机，或在节点上运行：iptables -I DOCKER-USER -i {{bridge}} -o {{bridge}} -j ACCEPT',
    ],
  },
  'uplink-down': {
    impact: 'outside',
    title: ['{{ports}} on {{node}} has no link', '{{node}} 的 {{ports}} 没有链路'],
    detail: ['Guests on {{bridge}} only reach each other and the node.', '{{bridge}} 上的客户机只能访问彼此和节点。'],
    remedy: [
      'Check the cable and the switch port, and that the port is up.',
      '请检查网线和交换机端口，并确认端口已启用。',
    ],
  },
  'uplink-missing': {
    impact: 'outside',
    title: ['{{ports}} does not exist on {{node}}', '{{node}} 上不存在 {{ports}}'],
    detail: ['The port of {{bridge}} was removed or renamed.', '{{bridge}} 的端口已被移除或改名。'],
    remedy: ['Give the bridge the card’s present name.', '请为网桥指定网卡现在的名称。'],
  },
  'uplink-hangs': {
    impact: 'outside',
    title: ['{{ports}} on {{node}} hangs', '{{node}} 的 {{ports}} 挂起'],
    detail: ['The node’s journal reports that the card has stopped sending.', '节点日志显示该网卡曾停止发送数据。'],
    remedy: ['Disabling offloading on the card usually ends this.', '禁用该网卡的硬件卸载通常可以解决。'],
  },
  'node-not-forwarding': {
    impact: 'outside',
    title: ['{{node}} does not forward its packets', '{{node}} 未转发其数据包'],
    detail: [
      '{{node}} is the gateway of {{bridge}} and answers, but its own DNS server does not answer the guest.',
      '{{node}} 是 {{bridge}} 的网关且有响应，但节点自己使用的 DNS 服务器对该客户机无响应。',
    ],
    remedy: [
      'Check {{setting}} and any NAT rule on the node. Unless they are saved, a reboot loses both.',
      '请检查节点上的 {{setting}} 和 NAT 规则。若未保存，两者都会在重启后丢失。',
    ],
  },
  'no-way-out': {
    impact: 'outside',
    title: ['{{bridge}} has no uplink and no NAT', '{{bridge}} 没有上行链路，也没有 NAT'],
    detail: [
      'The gateway is {{node}} itself, which has no NAT rule in iptables.',
      '网关是 {{node}} 本身，而其 iptables 中没有 NAT 规则。',
    ],
    remedy: [
      'Add masquerading on the node, or a route back on the router.',
      '请在节点上添加地址伪装，或在路由器上添加回程路由。',
    ],
  },
  'bridge-isolated': {
    impact: 'network',
    title: ['{{bridge}} leads nowhere', '{{bridge}} 未连接任何网络'],
    detail: ['The bridge has no uplink, no address and no other guest.', '该网桥没有上行链路、地址或其他客户机。'],
    remedy: ['Choose a bridge with an uplink.', '请选择有上行链路的网桥。'],
  },
  'uplink-wireless': {
    impact: 'outside',
    title: ['{{bridge}} is on Wi-Fi', '{{bridge}} 使用 Wi-Fi'],
    detail: [
      'Access points drop packets from other MAC addresses than the node’s.',
      '无线接入点会丢弃非节点 MAC 地址发出的数据包。',
    ],
    remedy: ['Use a cable, or NAT on the node.', '请改用网线，或在节点上使用 NAT。'],
  },
  'address-missing': {
    impact: 'network',
    title: ['{{card}} has no address', '{{card}} 没有地址'],
    detail: ['Neither a static address nor DHCP is set.', '既未设置静态地址，也未设置 DHCP。'],
    remedy: ['Use DHCP, or set an address.', '请使用 DHCP 或设置地址。'],
  },
  'dhcp-no-answer': {
    impact: 'network',
    title: ['no address from DHCP', '未从 DHCP 获得地址'],
    detail: [
      '{{card}} has no lease. The DHCP server may be off, out of addresses, or not on {{bridge}}.',
      '{{card}} 没有租约。DHCP 服务器可能已关闭、地址已用尽，或不在 {{bridge}} 上。',
    ],
    remedy: ['Check the DHCP server, or set a static address.', '请检查 DHCP 服务器，或设置静态地址。'],
  },
  'dhcp6-waits': {
    impact: 'network',
    title: ['the start waits for DHCPv6', '启动时在等待 DHCPv6'],
    detail: [
      '{{card}} asks for an IPv6 lease and has none. That can hold up its network for minutes.',
      '{{card}} 请求 IPv6 租约但未获得，这可能使网络延迟数分钟。',
    ],
    remedy: ['Use SLAAC instead. The next start then does not wait.', '请改用 SLAAC，下次启动便不再等待。'],
  },
  'address-not-applied': {
    impact: 'network',
    title: ['{{cidr}} is not applied inside', '{{cidr}} 未在系统内生效'],
    detail: ['The guest has: {{actual}}.', '客户机当前的地址：{{actual}}。'],
    remedy: ['A reboot applies PVE’s settings again.', '重启会重新应用 PVE 的设置。'],
  },
  'cloud-init-not-applied': {
    impact: 'network',
    title: ['{{cidr}} from cloud-init is not in effect', 'cloud-init 中的 {{cidr}} 未生效'],
    detail: ['The guest has: {{actual}}.', '客户机当前的地址：{{actual}}。'],
    remedy: [
      'New settings need a reboot through PVE, and an image in which cloud-init is enabled.',
      '新设置需要通过 PVE 重启才能生效，且镜像中必须启用 cloud-init。',
    ],
  },
  'network-service-failed': {
    impact: 'network',
    title: ['{{service}} has failed', '{{service}} 已失败'],
    detail: [
      'The service that sets up the guest’s network has ended with an error.',
      '负责配置客户机网络的服务出错退出。',
    ],
    remedy: [
      'Fix the error in the console. Containers with a recent systemd need the feature “nesting”.',
      '请在控制台修复该错误。使用较新 systemd 的容器需要“nesting”功能。',
    ],
  },
  'address-duplicate': {
    impact: 'unstable',
    title: ['{{other}} has the same address', '{{other}} 使用了相同的地址'],
    detail: [
      'Both use {{address}}, so connections reach either of them.',
      '两者都使用 {{address}}，连接可能到达其中任意一个。',
    ],
    remedy: ['Give one of them another address.', '请为其中一个更换地址。'],
  },
  'mac-duplicate': {
    impact: 'unstable',
    title: ['{{other}} has the same MAC address', '{{other}} 使用了相同的 MAC 地址'],
    detail: [
      'Both use {{address}}, so packets reach either of them.',
      '两者都使用 {{address}}，数据包可能到达其中任意一个。',
    ],
    remedy: ['Give one of them another MAC address.', '请为其中一个更换 MAC 地址。'],
  },
  'address-is-gateway': {
    impact: 'outside',
    title: ['its address is that of its gateway', '地址与网关相同'],
    detail: ['{{gateway}} is both the guest’s address and its gateway.', '{{gateway}} 既是客户机的地址，又是其网关。'],
    remedy: ['Correct the address or the gateway.', '请更正地址或网关。'],
  },
  'subnet-unlike-neighbors': {
    impact: 'network',
    title: ['{{cidr}} is in the wrong subnet', '{{cidr}} 不在正确的子网中'],
    detail: [
      'The other hosts on this bridge and VLAN are in {{usual}}.',
      '此网桥和 VLAN 上的其他主机都在 {{usual}} 中。',
    ],
    remedy: ['Set an address in that subnet.', '请设置该子网中的地址。'],
  },
  'prefix-wrong': {
    impact: 'outside',
    title: ['the prefix of {{cidr}} differs from that of its subnet', '{{cidr}} 的前缀长度与所在子网不同'],
    detail: [
      'The gateway {{gateway}} is outside this subnet. The other hosts use /{{prefix}}.',
      '网关 {{gateway}} 不在此子网内。其他主机使用 /{{prefix}}。',
    ],
    remedy: ['Sets the prefix that the other hosts use.', '改用其他主机的前缀长度。'],
  },
  'gateway-missing': {
    impact: 'outside',
    title: ['no gateway is set', '未设置网关'],
    detail: [
      'With {{cidr}} and no gateway, the guest only reaches its own subnet.',
      '只有 {{cidr}} 而没有网关，客户机只能访问所在子网。',
    ],
    remedy: ['Set the router as its gateway.', '请将路由器设为网关。'],
  },
  'gateway-outside-subnet': {
    impact: 'outside',
    title: ['the gateway {{gateway}} is outside its subnet', '网关 {{gateway}} 不在子网内'],
    detail: [
      'The guest has {{cidr}}. Only some hosting providers need such a gateway.',
      '客户机的地址是 {{cidr}}。只有部分托管服务商需要这样的网关。',
    ],
    remedy: ['Set the router of this subnet as its gateway.', '请将此子网的路由器设为网关。'],
  },
  'gateway-unlike-neighbors': {
    impact: 'outside',
    title: ['the gateway {{gateway}} differs from that of its subnet', '网关 {{gateway}} 与所在子网的不同'],
    detail: ['The other hosts in this subnet use {{usual}}.', '此子网中的其他主机使用 {{usual}}。'],
    remedy: ['Sets the gateway that the other hosts use.', '改用其他主机的网关。'],
  },
  'gateway-guest-down': {
    impact: 'outside',
    title: ['its router, {{other}}, is down', '其路由器 {{other}} 不可用'],
    detail: ['That guest does not run, or its card is disconnected.', '该客户机未运行，或其网卡已断开。'],
    remedy: ['Bring the router back. This guest needs no change.', '请恢复路由器，此客户机无需更改。'],
  },
  'link-silent': {
    impact: 'network',
    title: ['nothing answers on {{card}}', '{{card}} 上没有任何响应'],
    detail: [
      'Neither the gateway {{gateway}} nor another host was reached. The port may have left its bridge.',
      '无法访问网关 {{gateway}}，也未能访问其他主机。端口可能已脱离网桥。',
    ],
    remedy: [
      'Attaches the port again. If that does not help, check the node’s cable and the router.',
      '重新接入端口。若无效，请检查节点的网线和路由器。',
    ],
  },
  'gateway-silent': {
    impact: 'outside',
    title: ['the gateway {{gateway}} does not answer', '网关 {{gateway}} 无响应'],
    detail: [
      'The address may be wrong, or the router off. Hosting providers also drop packets from unknown MAC addresses.',
      '地址可能有误，或路由器已关闭。托管服务商也会丢弃未知 MAC 地址的数据包。',
    ],
    remedy: ['Check the router and its address.', '请检查路由器及其地址。'],
  },
  'route-missing': {
    impact: 'outside',
    title: ['no default route inside', '系统内没有默认路由'],
    detail: ['The guest only reaches its own subnet.', '客户机只能访问所在子网。'],
    remedy: [
      'Set a gateway in the guest or on the DHCP server. If PVE sets one, a reboot applies it again.',
      '请在客户机或 DHCP 服务器上设置网关。若 PVE 已设置，重启会重新应用。',
    ],
  },
  'internet-unreachable': {
    impact: 'outside',
    title: ['nothing answers beyond the gateway', '网关之外无响应'],
    detail: ['The gateway answers, but {{target}} does not.', '网关有响应，但 {{target}} 没有。'],
    remedy: [
      'Check the router’s uplink, NAT and rules, or test another target.',
      '请检查路由器的上行链路、NAT 和规则，或测试其他目标。',
    ],
  },
  'dns-unusable': {
    impact: 'names',
    title: ['the DNS server {{address}} does not work in this guest', 'DNS 服务器 {{address}} 在此客户机中不可用'],
    detail: [
      'That address only answers on a host that runs Tailscale or its own resolver. Guests without a DNS setting inherit the node’s.',
      '该地址只在运行 Tailscale 或本地解析器的主机上有效。未设置 DNS 的客户机会继承节点的设置。',
    ],
    remedy: ['Give the guest a DNS server of its network.', '请为客户机设置所在网络的 DNS 服务器。'],
  },
  'dns-guest-down': {
    impact: 'names',
    title: ['the DNS server, {{other}}, is down', 'DNS 服务器 {{other}} 不可用'],
    detail: [
      'The guest at {{address}} does not run, or its card is disconnected.',
      '位于 {{address}} 的客户机未运行，或其网卡已断开。',
    ],
    remedy: ['Bring the DNS server back. This guest needs no change.', '请恢复 DNS 服务器，此客户机无需更改。'],
  },
  'dns-silent': {
    impact: 'names',
    title: ['the DNS server {{address}} does not answer', 'DNS 服务器 {{address}} 无响应'],
    detail: ['A query from inside the guest got no reply.', '从客户机内部发出的查询没有得到回复。'],
    remedy: ['Check that server, or use another one.', '请检查该服务器，或改用其他服务器。'],
  },
  'dns-first-silent': {
    impact: 'names',
    title: ['its first DNS server, {{address}}, does not answer', '首选 DNS 服务器 {{address}} 无响应'],
    detail: [
      '{{working}} answers, but each lookup can first wait several seconds.',
      '{{working}} 有响应，但每次解析可能先等待数秒。',
    ],
    remedy: ['Repair that server, or remove it from the list.', '请修复该服务器，或将其从列表中移除。'],
  },
  'vpn-route': {
    impact: 'unstable',
    title: ['{{device}} may take the traffic of its own subnet', '{{device}} 可能接管了本子网的流量'],
    detail: [
      'The gateway answers on the card itself, but {{address}} in the same subnet does not. A VPN’s route to that subnet has this effect.',
      '网关在该网卡上有响应，但同一子网的 {{address}} 没有。VPN 中指向该子网的路由会造成这种情况。',
    ],
    remedy: [
      'Check in the console: ip route get {{address}}. With Tailscale, turn off --accept-routes.',
      '请在控制台检查：ip route get {{address}}。若使用 Tailscale，请关闭 --accept-routes。',
    ],
  },
  'dns-missing': {
    impact: 'names',
    title: ['no DNS server is set inside', '系统内未设置 DNS 服务器'],
    detail: ['The guest’s resolver lists no server.', '客户机的解析器未列出任何服务器。'],
    remedy: ['Set a DNS server.', '请设置 DNS 服务器。'],
  },
  'dns-no-result': {
    impact: 'names',
    title: ['the DNS server does not resolve {{host}}', 'DNS 服务器无法解析 {{host}}'],
    detail: ['The server answers, but without an address.', '服务器有响应，但未返回地址。'],
    remedy: [
      'Check the name, and the server’s upstream and block lists.',
      '请检查名称，以及该服务器的上游和屏蔽列表。',
    ],
  },
} as const
