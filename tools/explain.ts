import { runCli } from '../apps/cli/src/commands.ts'

/** Runs `steward explain` from the sources, without a build. */
await runCli(['explain', ...process.argv.slice(2)])
