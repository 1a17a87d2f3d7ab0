/** High availability. */
export const ha = {
  'ha-service-error.title': 'HA resource in error state',
  'ha-service-error.says': 'HA resource {{sid}} is in error state',
  'ha-service-error.detail':
    'HA resource {{sid}} (guest {{guest}}) is in error state on {{node}}. HA accepts only the request state disabled.',
  'ha-service-error.cost': 'The guest cannot be started, stopped or migrated',
  'ha-service-stuck.title': 'HA resource stuck in a state',
  'ha-service-stuck.says': 'HA resource {{sid}} stays in state {{state}}',
  'ha-service-stuck.detail':
    'HA resource {{sid}} (guest {{guest}}) stays in state {{state}} on {{node}}, and no task is running',
  'ha-service-stuck.cost': 'HA cannot stop the guest or start it on another node',
  'ha-request-unfulfilled.title': 'HA request state not reached',
  'ha-request-unfulfilled.says': 'HA: guest {{guest}} should be {{wanted}}, is {{state}}',
  'ha-request-unfulfilled.detail': 'Guest {{guest}} on {{node}}: request state {{wanted}}, current state {{state}}',
  'ha-request-unfulfilled.cost': 'The guest keeps its state although the task was successful',
  'ha-manager-of-node-dead.title': 'HA manager of a node not updating',
  'ha-manager-of-node-dead.says': '{{node}}: HA manager (pve-ha-lrm) not updating',
  'ha-manager-of-node-dead.detail': 'pve-ha-lrm on {{node}} is not updating. HA resources on this node: {{guests}}.',
  'ha-manager-of-node-dead.cost': 'Start and stop of these guests report success, but have no effect',
  'ha-disarmed.title': 'HA is disarmed',
  'ha-disarmed.says': 'HA is disarmed',
  'ha-disarmed.detail': 'HA state: {{state}}. HA resources affected: {{guests}}.',
  'ha-disarmed.cost': 'Guests of a failed node are not started on other nodes',
  'ha-with-two-nodes.title': 'HA on two nodes without QDevice',
  'ha-with-two-nodes.says': 'HA on two nodes without QDevice',
  'ha-with-two-nodes.detail_one':
    '{{guests}} HA resource on {{first}} and {{second}}. If one node fails, the other loses quorum and is fenced.',
  'ha-with-two-nodes.detail':
    '{{guests}} HA resources on {{first}} and {{second}}. If one node fails, the other loses quorum and is fenced.',
  'ha-with-two-nodes.cost': 'The failure of one node stops both',
  'ha-guest-on-local-storage.title': 'HA guest with local disks',
  'ha-guest-on-local-storage.says': '{{name}}: HA resource with local disks',
  'ha-guest-on-local-storage.detail_one':
    'Guest {{guest}} has {{disks}} disk on local storage ({{storages}}) and no replication',
  'ha-guest-on-local-storage.detail':
    'Guest {{guest}} has {{disks}} disks on local storage ({{storages}}) and no replication',
  'ha-guest-on-local-storage.cost': 'If the node fails, the guest ends in HA state error',
  'ha-master-missing.title': 'No active HA master',
  'ha-master-missing.says': 'HA has no active master',
  'ha-master-missing.detail_one': '{{guests}} HA resource, but no active HA master. Last master: {{master}}.',
  'ha-master-missing.detail': '{{guests}} HA resources, but no active HA master. Last master: {{master}}.',
  'ha-master-missing.cost': 'HA cannot start, stop or recover guests',
} as const
