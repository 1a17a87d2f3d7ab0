import type { CauseDefinition } from '../define-cause.ts'
import { repairQuorum } from '../repairs/index.ts'

/** Quorum, joining, and connections between nodes. */
export const cluster: readonly CauseDefinition[] = [
  {
    id: 'no-quorum',
    match: /no quorum|'\/etc\/pve\/[^']+' (?:- |failed: )Permission denied/i,
    isGone: ({ isQuorate }) => isQuorate === true,
    en: [
      'the cluster has no quorum',
      'The node reaches too few votes, so no guest can start and no setting can change.',
      'Start the missing nodes or repair the cluster network. A cluster of two nodes needs a QDevice to survive the loss of one.',
    ],
    zh: [
      '集群没有仲裁',
      '节点可达的票数不足，无法启动客户机或更改设置。',
      '请启动缺失的节点或修复集群网络。双节点集群需要 QDevice 才能承受一个节点失效。',
    ],
    commands: ['pvecm status'],
    repairs: [repairQuorum],
    examples: [
      'cluster not ready - no quorum?',
      "unable to open file '/etc/pve/nodes/elm/lxc/210.conf.tmp.7' - Permission denied",
    ],
  },
]
