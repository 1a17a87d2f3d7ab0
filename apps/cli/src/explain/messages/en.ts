export const labels = {
  cause: 'Cause: ',
  open: 'Cause not certain: ',
  evidence: 'Log: ',
  remedy: 'What to do: ',
  check: 'Next check: ',
  none: 'No known cause of a failure in this log.',
  lines: 'The most relevant lines:',
} as const
