import type { UpsFacts } from '../engine/input-values.ts'
import { testReading } from './inputs.ts'

/** The input of a charged UPS on mains power; pass only the values that should differ. */
export const upsInputs = (values: Partial<UpsFacts> = {}) => ({
  ups: testReading<UpsFacts>({
    name: 'ups',
    host: 'nas',
    failure: null,
    wornSince: null,
    gap: null,
    isAutomatic: true,
    obstacle: null,
    outage: null,
    shortfall: null,
    shuttingDownBy: null,
    ...values,
  }),
})
