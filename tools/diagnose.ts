import { runCli } from '../apps/cli/src/commands.ts'

/** Runs `steward diagnose` from the sources, without a build. */
await runCli(['diagnose', ...process.argv.slice(2)])
