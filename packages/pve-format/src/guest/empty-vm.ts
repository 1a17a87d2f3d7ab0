import type { ConfigValues } from './config.ts'

/** Whether this is what PVE leaves of a VM after a failed restore: its memory, and since 9.3 its uid. A VM that somebody has created has a UUID. */
export const isEmptyVmConfig = (values: ConfigValues): boolean =>
  Object.keys(values).every((key) => key === 'memory' || key === 'meta')
