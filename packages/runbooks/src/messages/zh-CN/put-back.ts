import { translationOf } from '@steward/messages'
import type { putBack as english } from '../en/put-back.ts'

export const putBack = translationOf<typeof english>()({
  'put-back.title': '还原 {{name}} 的设置',
  'put-back.title-storage': '还原存储 {{id}} 的设置',
  'put-back.title-ha': '还原 HA 资源 {{id}}',
  'put-back.title-job': '还原备份作业 {{id}}',
  'put-back.remove-ha': '删除 HA 资源 {{id}}',
  'put-back.remove-job': '删除备份作业 {{id}}',
  'put-back.keeps-less': '下次备份时将按此保留策略删除旧备份：{{rules}}',
  'put-back.title-acl': '还原 {{id}} 上的权限',
  'put-back.title-network': '还原 {{node}} 的网络',
  'put-back.title-corosync': '还原之前的 corosync.conf',
  'put-back.changed-since': '此后又有更改：{{keys}}',
  'put-back.left': '无法还原：{{keys}}',
  'put-back.none': '以下各项都无法还原：{{keys}}。请在 PVE 中设置；如果磁盘已不存在，请从备份还原。',
  'put-back.method':
    'method 由地址决定，且 PVE 的 API 无法保存 DHCP。请还原较新的更改，或在节点上编辑 /etc/network/interfaces。',
  'put-back.had-dhcp':
    '{{name}} 当时通过 DHCP 获取地址，PVE 的 API 无法保存此设置。请在节点上编辑 /etc/network/interfaces。',
  'put-back.leaves-rules': 'PVE 还会将 {{id}} 从以下 HA 规则中移除，并删除不再包含客户机的规则：{{rules}}',
  'put-back.undo-rules': '需要在 PVE 中重新设置 HA 规则',
  'put-back.same': '当前设置已与之前相同',
  'put-back.gone': '{{id}} 已不存在',
  'put-back.storage-gone': '存储 {{id}} 已不存在。请按“设置版本”中的设置在 PVE 中重新添加。',
  'put-back.step': '还原 {{id}} 之前的设置',
  'put-back.step-add': '重新添加 {{id}}',
  'put-back.step-remove': '删除当时不存在的 {{id}}',
  'put-back.step-grant': '为 {{holder}} 添加角色 {{role}}',
  'put-back.step-withdraw': '删除 {{holder}} 的角色 {{role}}',
  'put-back.changed': '制定执行计划后 {{id}} 已被更改，因此未执行任何操作',
  'put-back.not-saved': 'PVE 显示的 {{id}} 设置与请求不符',
  'put-back.undo': '将 {{id}} 改回当前设置',
  'put-back.ha-costs': 'HA 会使客户机保持请求状态 {{state}}',
  'put-back.ha-stops': 'HA 会关闭客户机，并使其保持关机',
  'put-back.acl-costs': '权限立即生效，对已登录的用户也是如此',
  'put-back.acl-own': '你或 Steward 的 API 令牌可能因 {{names}} 失去权限',
})
