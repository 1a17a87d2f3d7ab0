import { run } from '../apps/cli/src/commands.ts'

/** Runs `steward diagnose` from the sources, without a build. */
await run(['diagnose', ...process.argv.slice(2)])
