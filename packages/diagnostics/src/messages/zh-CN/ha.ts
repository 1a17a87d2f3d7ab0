import { translationOf } from '@steward/messages'
import type { ha as english } from '../en/ha.ts'

export const ha = translationOf<typeof english>()({
  'ha-service-error.title': 'HA 资源处于 error 状态',
  'ha-service-error.says': 'HA 资源 {{sid}} 处于 error 状态',
  'ha-service-error.detail':
    'HA 资源 {{sid}}（客户机 {{guest}}）在 {{node}} 上处于 error 状态。HA 只接受请求状态 disabled。',
  'ha-service-error.cost': '客户机无法启动、停止或迁移',
  'ha-service-stuck.title': 'HA 资源状态长时间不变',
  'ha-service-stuck.says': 'HA 资源 {{sid}} 一直处于 {{state}} 状态',
  'ha-service-stuck.detail':
    'HA 资源 {{sid}}（客户机 {{guest}}）在 {{node}} 上一直处于 {{state}} 状态，且没有运行中的任务',
  'ha-service-stuck.cost': 'HA 无法停止客户机，也无法在其他节点上启动它',
  'ha-request-unfulfilled.title': '未达到 HA 请求状态',
  'ha-request-unfulfilled.says': 'HA：客户机 {{guest}} 应为 {{wanted}}，实为 {{state}}',
  'ha-request-unfulfilled.detail': '{{node}} 上的客户机 {{guest}}：请求状态 {{wanted}}，当前状态 {{state}}',
  'ha-request-unfulfilled.cost': '任务虽已成功，客户机状态仍未改变',
  'ha-manager-of-node-dead.title': '节点的 HA 管理器未更新',
  'ha-manager-of-node-dead.says': '{{node}} 的 HA 管理器（pve-ha-lrm）未更新',
  'ha-manager-of-node-dead.detail': '{{node}} 的 pve-ha-lrm 未更新。该节点上的 HA 资源：{{guests}} 个。',
  'ha-manager-of-node-dead.cost': '启动和停止这些客户机会显示成功，但不会生效',
  'ha-disarmed.title': 'HA 已停用（disarmed）',
  'ha-disarmed.says': 'HA 已停用（disarmed）',
  'ha-disarmed.detail': 'HA 状态：{{state}}。受影响的 HA 资源：{{guests}} 个。',
  'ha-disarmed.cost': '节点故障时，其客户机不会在其他节点上启动',
  'ha-with-two-nodes.title': '双节点 HA 没有 QDevice',
  'ha-with-two-nodes.says': '双节点 HA 没有 QDevice',
  'ha-with-two-nodes.detail':
    '{{first}} 和 {{second}} 上有 {{guests}} 个 HA 资源。一个节点故障后，另一个会失去仲裁并被隔离。',
  'ha-with-two-nodes.cost': '一个节点故障会使两个节点都停止',
  'ha-guest-on-local-storage.title': 'HA 客户机使用本地磁盘',
  'ha-guest-on-local-storage.says': '{{name}} 是 HA 资源，但磁盘在本地',
  'ha-guest-on-local-storage.detail': '客户机 {{guest}} 有 {{disks}} 个磁盘位于本地存储（{{storages}}），且没有复制',
  'ha-guest-on-local-storage.cost': '节点故障后，客户机的 HA 状态会变为 error',
  'ha-master-missing.title': '没有活动的 HA 主节点',
  'ha-master-missing.says': 'HA 没有活动的主节点',
  'ha-master-missing.detail': '有 {{guests}} 个 HA 资源，但没有活动的 HA 主节点。上一个主节点：{{master}}。',
  'ha-master-missing.cost': 'HA 无法启动、停止或恢复客户机',
})
