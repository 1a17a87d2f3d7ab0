import { build, createLogger, mergeConfig, type InlineConfig } from 'vite'

/** Runs Vite's build, and fails if it warns. Owners build Steward too, and cannot tell whether a warning matters. */
export async function buildWithoutWarnings(config: InlineConfig): Promise<void> {
  const logger = createLogger('warn')
  const strict: InlineConfig = {
    logLevel: 'warn',
    customLogger: logger,
    // This check measures time, so it would fail a correct build on a slow computer.
    build: { rolldownOptions: { checks: { bundlerTimings: false } } },
  }
  await build(mergeConfig(config, strict))
  if (logger.hasWarned) throw new Error('The build printed warnings. Fix their causes.')
}
