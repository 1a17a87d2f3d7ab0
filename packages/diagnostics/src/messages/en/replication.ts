export const replication = {
  'replication-failing.title': 'Replication failed',
  'replication-failing.says': 'Guest {{guest}}: replication to {{target}} failed',
  'replication-failing.detail_one':
    'Replication of guest {{guest}} from {{node}} to {{target}} failed {{failures, plural}} time: {{error}}',
  'replication-failing.detail':
    'Replication of guest {{guest}} from {{node}} to {{target}} failed {{failures}} times: {{error}}',
  'replication-failing.cost': 'If the node fails, the guest starts with old data',
  'replication-overdue.title': 'Replication overdue',
  'replication-overdue.says': 'Guest {{guest}}: replication to {{target}} is overdue',
  'replication-overdue.detail':
    'Replication of guest {{guest}} from {{node}} to {{target}} was due {{minutes}} min ago',
  'replication-overdue.cost': 'If the node fails, more data is lost',
  'replication-disabled.title': 'Replication job disabled',
  'replication-disabled.says': 'Guest {{guest}}: replication to {{target}} is disabled',
  'replication-disabled.detail': 'Replication job of guest {{guest}} from {{node}} to {{target}} is disabled',
  'replication-disabled.cost': 'The replica on the target is not updated',
  'replication-target-gone.title': 'Replication target does not exist',
  'replication-target-gone.says': 'Guest {{guest}}: replication target {{target}} does not exist',
  'replication-target-gone.detail':
    'Replication job {{job}} of guest {{guest}} on {{node}}: {{target}} is not a cluster member',
  'replication-target-gone.cost': 'The guest has no replica, and the job fails every time',
} as const
