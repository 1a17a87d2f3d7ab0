import { translationOf } from '@steward/messages'
import type { firewall as english } from '../en/firewall.ts'

export const firewall = translationOf<typeof english>()({
  'firewall-rule-invalid.title': '防火墙规则无效',
  'firewall-rule-invalid.says': '{{name}}：PVE 跳过了无效的防火墙条目',
  'firewall-rule-invalid.says_datacenter': '数据中心：PVE 跳过了无效的防火墙条目',
  'firewall-rule-invalid.detail': '已跳过 {{count}} 个条目，例如“{{line}}”。可能原因：别名、IP 集或安全组已被删除。',
  'firewall-rule-invalid.cost':
    '将改由后续规则或策略决定。使用 nftables 时，1.2.3 之前的 proxmox-firewall 完全不会加载新规则。',
  'firewall-rules-inactive.title': '防火墙规则未生效',
  'firewall-rules-inactive.says': '{{name}} 有防火墙规则，但防火墙已禁用',
  'firewall-rules-inactive.says_datacenter': '已有防火墙规则，但数据中心防火墙已禁用',
  'firewall-rules-inactive.says_card': '{{name}} 有防火墙规则，但 {{nic}} 未启用防火墙',
  'firewall-rules-inactive.detail': '{{count}} 条已启用的规则未生效',
  'firewall-rules-inactive.cost': '看似受保护的端口实际处于开放状态',
})
