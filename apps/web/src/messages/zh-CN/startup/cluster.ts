import { translationOf } from '@steward/messages'
import type { cluster as english } from '../../en/startup/cluster.ts'

export const cluster = translationOf<typeof english>()({
  title: '集群',
  'head-quorate': '有仲裁',
  'lead-quorate': '共 {{total}} 票，在线 {{present}} 票，至少需要 {{needed}} 票',
  'head-single-node': '独立节点',
  'lead-single-node': '未加入集群，不需要仲裁',
  'head-lost': '无仲裁：无法启动或修改',
  'lead-lost': '{{total}} 票中仅有 {{present}} 票，需要 {{needed}} 票',
  'head-split': '集群分裂',
  'lead-split': '各节点报告的成员不一致。可能原因：节点之间的网络故障。',
  'head-unknown': '仲裁状态未知',
  'lead-unknown': '所有节点均无法连接',
  'lead-reading': '正在读取集群状态',
  members: '成员',
  createWhy: '集群可统一管理多个节点，并可在节点之间迁移客户机。',
  create: '创建集群',
  joinWhy: '节点需逐个加入，要加入的节点上的客户机可一并迁入。',
  join: '加入节点',
  joinOther: '要将此节点加入现有集群，请在该集群的页面上选择“加入节点”。如尚未连接该集群，请用其地址或加入信息连接：',
  connectOther: '添加集群',

  versions: '版本',
  versionsSame: '版本一致',
  versionsDiffer: '版本不一致',
  node: '节点',
  address: '地址',
  kernel: '内核',
  processor: 'CPU',
  votes: '票数',
  upFor: '运行时间',

  schedule: '计划',

  noGuests: '没有客户机',
  guest: '客户机',
  toQuorum: '仲裁详情',
})
