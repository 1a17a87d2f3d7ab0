import { serve } from './serve.ts'
import { exitWithError } from './usage.ts'

/** The entry point of `steward`. Services start it without arguments, which skips loading the parser. */
const args = process.argv.slice(2)
if (args.length === 0) await serve({}).catch(exitWithError)
else await (await import('./commands.ts')).runCli(args)
