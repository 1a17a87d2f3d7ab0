export const health = {
  compute: 'Compute',
  network: 'Network',
  storage: 'Storage',
  none: 'No problems',
  checking: 'Checking',
  guests: 'Guests',
  running: '{{count}} of {{all}} running',
  used: 'Usage of {{storage}}',
} as const
