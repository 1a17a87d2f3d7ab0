/** The report's own strings, as opposed to those of the rules. */
export const reportStrings = {
  critical: 'CRITICAL',
  warning: 'WARNING',
  notice: 'NOTICE',
  fix: 'How to fix',
  follows: 'Related problems',
  notChecked: 'Not checked:',
  'not-read-yet': 'not loaded',
  'no-right': 'no permission',
  'read-failed': 'loading failed',
  'not-in-this-version': 'not supported by this PVE version',
  crashed: 'error in the rule',
  looked: 'rules checked',
  noCause: 'No cause found',
  intended: ' (may be on purpose)',
  repair: 'Repair: ',
  skipped: 'Not checked',
} as const
