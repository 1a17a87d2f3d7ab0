import type { ConfigValues } from './config.ts'

/** Whether this is the one line that PVE leaves of a VM after a failed restore. A VM that somebody has created has a UUID. */
export const isEmptyVmConfig = (values: ConfigValues): boolean => Object.keys(values).every((key) => key === 'memory')
