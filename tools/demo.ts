import { runDemo } from '../apps/cli/src/demo/demo.ts'

/**
 * Runs the demo from the sources, without a build. STEWARD_PORT sets the port, and the arguments go to the simulator.
 */
await runDemo(process.argv.slice(2))
