/** Storages: availability, free space and settings. */
export const storage = {
  'storage-unavailable.title': 'Storage unavailable',
  'storage-unavailable.says': 'Storage {{storage}} unavailable on {{nodes}}',
  'storage-unavailable.detail': 'Storage {{storage}} is unavailable on {{nodes}}. Affected: {{names}}',
  'storage-unavailable.detail_unused':
    'Storage {{storage}} is unavailable on {{nodes}}. No guest there is known to use it.',
  'storage-unavailable.cost': 'Starts, stops and backups hang or fail, later the node status stops updating',
  'storage-filling.title': 'Storage nearly full',
  'storage-filling.says': 'Storage {{storage}} is {{percent}} % full',
  'storage-filling.detail': 'Storage {{storage}} on {{node}}: {{percent}} % used, {{free}} GiB free',
  'storage-filling.cost': 'On a full storage, guests are paused and backups fail',
  'storage-full-soon.title': 'Storage full soon',
  'storage-full-soon.says': 'Storage {{storage}} full in about {{days}} days',
  'storage-full-soon.says_one': 'Storage {{storage}} full in about {{days}} day',
  'storage-full-soon.detail_one':
    'Storage {{storage}} on {{node}} is full in {{from}} to {{to}} day at the current growth',
  'storage-full-soon.detail':
    'Storage {{storage}} on {{node}} is full in {{from}} to {{to}} days at the current growth',
  'storage-full-soon.cost': 'On a full storage, guests are paused and backups fail',
  'storage-disabled-in-use.title': 'Disabled storage in use',
  'storage-disabled-in-use.says': 'Storage {{storage}} is disabled but in use',
  'storage-disabled-in-use.detail':
    'Storage {{storage}} is disabled, but contains disks or ISO images of {{count}} guests, for example {{first}}',
  'storage-disabled-in-use.detail_one':
    'Storage {{storage}} is disabled, but contains disks or ISO images of guest {{first}}',
  'storage-disabled-in-use.cost': 'Running guests keep running, but cannot be started again',
  'storage-shared-but-local.title': 'Local storage marked as shared',
  'storage-shared-but-local.says': 'Storage {{storage}} is local but marked as shared',
  'storage-shared-but-local.detail': 'Storage {{storage}} of type {{type}} is local to each node, but marked as shared',
  'storage-shared-but-local.cost':
    'PVE does not copy the disks during migration, and the guest cannot start on the target',
  'storage-node-unknown.title': 'Storage restricted to unknown nodes',
  'storage-node-unknown.says': 'Storage {{storage}}: unknown nodes {{nodes}}',
  'storage-node-unknown.detail': 'Storage {{storage}} is restricted to nodes that are not cluster members: {{nodes}}',
  'storage-node-unknown.cost': 'The storage may be missing on the nodes that need it',
  'ceph-unhealthy.title': 'Ceph not healthy',
  'ceph-unhealthy.says': 'Ceph is {{health}}',
  'ceph-unhealthy.detail_one': '{{up}} of {{osds}} OSD is up. Ceph reports: {{checks}}',
  'ceph-unhealthy.detail': '{{up}} of {{osds}} OSDs are up. Ceph reports: {{checks}}',
  'ceph-unhealthy.cost': 'Guests on Ceph can hang at their next write',
  'storage-gone-in-use.title': 'Removed storage in use',
  'storage-gone-in-use.says': '{{name}} needs storage {{storage}}, which was removed',
  'storage-gone-in-use.detail': '{{drive}} of {{name}} is on storage {{storage}}, which PVE no longer has',
  'storage-gone-in-use.cost': 'The guest cannot be started, even if only an ISO image is missing',
} as const
