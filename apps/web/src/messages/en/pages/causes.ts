export const causes = {
  cause: 'Cause',
  unknown: 'The cause is not known',
  'source-task': 'task on {{node}}, {{time}}',
  'source-journal': 'journal of {{node}}, {{time}}',
  fullLog: 'Full log',
  noLines: 'The log names no error',
  logForbidden: 'You do not have permission to read this log in PVE',
  logUnread: 'The cause is not known, because the log cannot be read',
  repair: 'Repair',
  nextCheck: 'Next check',
  unknownRemedy:
    'Steward found none of the known causes. Read the full log from its first error on, and the node’s journal at that time.',
  ruledOut: 'Checked, and fine',
  more: 'Further details',
  askForHelp: 'Ask for help',
  reportHas: 'A report with the log lines. Known names and addresses are masked.',
  workedSince: 'A later task of this kind has succeeded',
} as const
