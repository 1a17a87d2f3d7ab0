import { writeFileSync } from 'node:fs'
import { PveError } from '@steward/pve-client'
import { seconds, systemClock } from '@steward/bff/clock'
import { judgeOnce, type Judgement } from '@steward/bff/judge-once'
import type { Source } from '@steward/bff/cluster-poller'
import { readOnce } from '@steward/bff/read-once'
import { writeWorld } from '@steward/bff/write-world'
import { connect, explain } from './connect.ts'
import { CannotCheck, readOptions, type Flags, type Options } from './options.ts'
import { safeText } from '@steward/bff/safe-text'
import { asJson, asText } from './print.ts'

const couldNotCheck = 3

async function judge(options: Options): Promise<Judgement> {
  const { api, transport } = await connect(options)
  try {
    const source = await readOnce({ api, transport, clock: systemClock, guests: options.guests })
    if (options.world !== null) writeCopy(source, options.world)
    return judgeOnce(source, options.profile, seconds(systemClock))
  } finally {
    await transport.close()
  }
}

/** Writes the world file, but never overwrites an existing file. */
function writeCopy(source: Source, path: string) {
  const { file } = writeWorld(source, seconds(systemClock))
  try {
    writeFileSync(path, `${JSON.stringify(file, null, 2)}\n`, { flag: 'wx', mode: 0o600 })
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error'
    const why = code === 'EEXIST' ? 'already exists. Choose another name' : `cannot be written (${code})`
    throw new CannotCheck(`${path} ${why}.`)
  }
  process.stderr.write(`Written to ${path}. To load it in the demo: npx -y pnpm@12 demo --world ${path}\n`)
}

const exitOf = ({ roots }: Judgement) =>
  Math.max(0, ...roots.map(({ cause }) => ({ critical: 2, warning: 1, notice: 0 })[cause.severity]))

async function run(flags: Flags): Promise<number> {
  const options = readOptions(flags)
  try {
    const judgement = await judge(options)
    process.stdout.write(`${await (options.json ? asJson(judgement, options) : asText(judgement, options))}\n`)
    return exitOf(judgement)
  } catch (error) {
    const [first] = options.endpoints
    throw error instanceof PveError && first ? await explain(error, first) : error
  }
}

/** Reads a cluster once and applies all rules, on the command line. See `--help`. */
export async function diagnose(flags: Flags): Promise<void> {
  try {
    process.exitCode = await run(flags)
  } catch (error) {
    // A bug in Steward is not a finding: it needs another exit status, and its text must be made safe for the terminal.
    const message =
      error instanceof CannotCheck
        ? error.message
        : `Steward failed: ${safeText(error instanceof Error ? (error.stack ?? error.message) : String(error), 4000)}`
    process.stderr.write(`${message}\n`)
    process.exitCode = couldNotCheck
  }
}
