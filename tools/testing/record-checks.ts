/** A setup file for Vitest projects that use Node's own loader. It records what `check-coverage.ts` reads. */
import { join } from 'node:path'

if (process.env['STEWARD_CHECK_LOG']) {
  const { traceChecks } = await import('./checks/instrument.ts')
  traceChecks(join(import.meta.dirname, '../..'))
}
