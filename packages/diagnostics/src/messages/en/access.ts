export const access = {
  'reading-account-sees-nothing.title': 'Steward’s account has no permissions',
  'reading-account-sees-nothing.says': 'Steward’s account has no permissions',
  'reading-account-sees-nothing.detail':
    'PVE lists {{nodes}} nodes, but no guests and no storages. An API token with privilege separation needs its own permissions.',
  'reading-account-sees-nothing.detail_one':
    'PVE lists {{nodes, plural}} node, but no guests and no storages. An API token with privilege separation needs its own permissions.',
  'reading-account-sees-nothing.cost': 'Checks cannot run',
  'reading-account-tasks-blind.title': 'Steward’s account cannot see all tasks',
  'reading-account-tasks-blind.says': 'Sys.Audit missing on {{nodes}}',
  'reading-account-tasks-blind.detail':
    'Sys.Audit is missing on {{count}} nodes: {{nodes}}. Usage and tasks of other users are not visible.',
  'reading-account-tasks-blind.detail_one':
    'Sys.Audit is missing on {{count}} node: {{nodes}}. Usage and tasks of other users are not visible.',
  'reading-account-tasks-blind.cost': 'Stuck guests cannot be diagnosed, and many checks cannot run',
  'own-token-expiring.title': 'API token of Steward expires',
  'own-token-expiring.says': '{{token}} reaches its expiry date',
  'own-token-expiring.detail': 'The token {{token}} has {{days}} days left. After its expiry, PVE refuses it.',
  'own-token-expiring.detail_one':
    'The token {{token}} has {{days, plural}} day left. After its expiry, PVE refuses it.',
  'own-token-expiring.cost':
    'What Steward uses it for stops: reading the cluster, a schedule, a board or the shutdown by the UPS',
  'user-enabled-but-expired.title': 'Expired user is still enabled',
  'user-enabled-but-expired.says': '{{user}} expired but is still enabled',
  'user-enabled-but-expired.detail': '{{user}} expired {{days}} days ago. PVE refuses the sign-in.',
  'user-enabled-but-expired.detail_one': '{{user}} expired {{days, plural}} day ago. PVE refuses the sign-in.',
  'user-enabled-but-expired.cost': 'A new expiry date restores all permissions',
} as const
