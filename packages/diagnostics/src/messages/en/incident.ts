/** What has become of an incident's guests. Pages and notifications use the same lines. */
export const incident = {
  'incident.down': 'Unavailable: {{names}}',
  'incident.unknown': 'State unknown: {{names}}',
  'incident.stopping': 'Included in the shutdown: {{names}}',
  'incident.still-off': 'Still off: {{names}}',
  'incident.moved-by-ha': 'HA started {{names}} on {{node}} after {{duration}}',
  'incident.moved': 'Back on {{node}} after {{duration}}: {{names}}',
  'incident.back': 'Back after {{duration}}: {{names}}',
  'incident.off': 'Turned off since: {{names}}',
  'incident.removed': 'No longer in the cluster: {{names}}',
  'incident.kept-running': 'Not restarted: {{names}}',
  'incident.leftover': 'Still off after the outage: {{names}}',
} as const
