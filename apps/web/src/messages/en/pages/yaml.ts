export const yaml = {
  title: 'Guests as YAML',
  titleOf: '{{name}} as YAML',
  lead: 'Edit the document or open another one. Each difference is shown before anything is changed.',
  document: 'Document',
  save: 'Download',
  encoding: 'This file is not UTF-8 text. Save it as UTF-8.',
  open: 'Open file',
  differences: 'Show differences',
  anyway: 'Apply anyway',
  wrong: 'Fix the errors in the document first',
  place: 'Line {{line}}, column {{column}}:',
  more_one: '{{count}} more error',
  more_other: '{{count}} more errors',
  'remark-left-out': 'Settings that are left out stay as they are.',
  'remark-lists':
    'networks, disks and cdroms are complete lists: what is missing there is removed, disks are detached.',
  'remark-digest':
    'digest refuses the document if the guest was changed after the export. Delete the line to apply it anyway.',
} as const
