export const addresses = {
  reported: 'Reported by the guest {{age}} ago',
  configured: 'Set in the configuration',
  age: '{{age}} ago',
  unknown: 'Not known',
  open: 'Open {{host}}',
} as const
