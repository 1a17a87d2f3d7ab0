import type { ScriptName } from '@steward/contracts'
import { applicationScript, guestScript } from './index.ts'

/** Plans, runs and logs only have the name of a script. Its text is inserted when the call is sent or exported. */
export const scriptText = (name: ScriptName): string =>
  ({ 'steward-updates.sh': guestScript, 'steward-applications.sh': applicationScript })[name]
