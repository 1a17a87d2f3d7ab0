export const bootScreens = [
  'access-denied',
  'no-bootable-device',
  'uefi-shell',
  'no-root-device',
  'cpu-unsupported',
  'login',
  'other',
] as const

export const diagnosisTimeframes = ['hour', 'day', 'week'] as const
