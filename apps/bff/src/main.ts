import process from 'node:process'
import type { Steward } from './app.ts'
import { ConfigError } from './config.ts'
import { describeKeyProblem } from './data/store/secret-cipher.ts'
import { exitWithin } from './runtime/exit-deadline.ts'
import { serve, type MissingKeyNotice, type RunningServer } from './serve.ts'

const stopDeadlineMs = 12_000

/** Runs the server until it is stopped. Known errors print a one-line message and exit with code 1. */
async function main() {
  let served: RunningServer | null = null
  stopOnSignal(() => served?.steward ?? null)
  served = await serve(process.env, askForKey)
  greet(served)
}

function askForKey({ file, problem, url, code }: MissingKeyNotice) {
  console.log(
    `\n  Steward is at ${url}\n\n  ${describeKeyProblem(file, problem)} Until it is fixed, nothing is monitored.`,
  )
  console.log('  Restore the correct key file, and Steward continues with all its data. Or restore a backup.')
  console.log(
    `  If the key is lost, open Steward in a browser and enter this code to create a new one:\n\n      ${code}\n`,
  )
}

function greet({ steward, url }: RunningServer) {
  const code = steward.door.code()
  console.log(`\n  Steward is at ${url}\n`)
  if (code !== null) console.log(`  First start. Open ${url}/setup and enter this code:\n\n      ${code}\n`)
  else
    console.log(
      `  If signing in to PVE is impossible, this code opens a read-only view: ${steward.terminal.current()}\n`,
    )
}

function stopOnSignal(running: () => Steward | null) {
  let stopping = false
  const stop = () => {
    const steward = running()
    if (stopping || !steward) process.exit(0)
    stopping = true
    exitWithin(stopDeadlineMs)
    void steward.close().finally(() => process.exit(0))
  }
  process.on('SIGTERM', stop)
  process.on('SIGINT', stop)
}

try {
  await main()
} catch (error) {
  console.error(error instanceof ConfigError ? `\n${error.message}\n` : error)
  process.exit(1)
}
