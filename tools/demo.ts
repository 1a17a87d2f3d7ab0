import { demo } from '../apps/cli/src/demo/demo.ts'

/**
 * Runs the demo from the sources, without a build. STEWARD_PORT sets the port, and the arguments go to the simulator.
 */
await demo(process.argv.slice(2))
