export const copy = {
  title: 'Copy for the demo',
  what: 'A file with the nodes, storages, guests and problems of the cluster, for the demo or a bug report. Names, addresses, notes, tags, serial numbers, keys and passwords are replaced; VM IDs stay.',
  make: 'Download copy',
  makeOf: 'Download copy of {{name}}',
  right: 'PVEAuditor on / of the cluster is required',
  open: 'Open it in the demo, from Steward’s source code:',
  openInstalled: 'Open it in the demo:',
  'try-change': 'Try it on a copy first',
  'try-failure': 'Try a node failure on a copy',
  'why-change':
    'Download this cluster as a file and make the change in the demo first. Names and addresses are replaced, and the real cluster is not changed.',
  'why-failure':
    'Download this cluster as a file and shut down a node in the demo. Names and addresses are replaced, and the real cluster is not changed.',
} as const
