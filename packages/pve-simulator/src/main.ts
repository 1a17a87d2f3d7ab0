import { startControlServer } from './control/server.ts'
import { helpText, parseSimulatorOptions } from './options.ts'
import { scenarios } from './scenarios/index.ts'
import { Simulator } from './simulator.ts'
import { UsageError } from './usage-error.ts'

async function main(): Promise<void> {
  const names = Object.keys(scenarios)
  const options = await parseSimulatorOptions(process.argv.slice(2), names, async (path, pve) => {
    const { readWorldFile } = await import('./world/world-file.ts')
    return readWorldFile(path, { pve, taken: names, warn: (text) => console.error(text) })
  })
  if (options === 'help') {
    console.log(helpText + names.join(', '))
    return
  }
  const simulator = new Simulator(options)
  const leave = (): never => {
    simulator.stop()
    process.exit(0)
  }
  process.on('SIGTERM', leave)
  process.on('SIGINT', leave)
  await startControlServer(simulator, options.controlPort)
  console.log(JSON.stringify(await simulator.start()))
}

main().catch((error: unknown) => {
  console.error(error instanceof UsageError ? error.message : error)
  process.exit(1)
})
