import { writeFileSync } from 'node:fs'
import { PveError } from '@steward/pve-client'
import { unixSeconds, systemClock } from '@steward/bff/clock'
import { diagnoseGuestOnce } from '@steward/bff/diagnose-guest-once'
import { diagnoseOnce, type OneOffDiagnosis } from '@steward/bff/diagnose-once'
import type { ReadingsSource } from '@steward/bff/cluster-poller'
import { readClusterOnce } from '@steward/bff/read-once'
import { exportAnonymizedWorld } from '@steward/bff/write-world'
import { connectToCluster, explainPveError } from './connect.ts'
import { formatGuestReport } from './guest-report.ts'
import { DiagnoseError, parseDiagnoseOptions, type DiagnoseFlags, type DiagnoseOptions } from './options.ts'
import { toPrintableText } from '@steward/bff/printable-text'
import { formatJsonReport, formatTextReport } from './report.ts'

const couldNotCheck = 3

function findGuest(source: ReadingsSource, wanted: string): string {
  const { guests } = source.clusterState()
  if (guests.has(wanted)) return wanted
  const ids = [...guests.values()]
    .filter(({ name }) => name?.toLowerCase() === wanted.toLowerCase())
    .map(({ id }) => id)
  if (ids.length > 1) throw new DiagnoseError(`Several guests have this name. Give --guest one of ${ids.join(', ')}.`)
  if (ids[0] === undefined) throw new DiagnoseError(`The token sees no guest "${toPrintableText(wanted)}".`)
  return ids[0]
}

async function check(options: DiagnoseOptions): Promise<{ report: string; exitStatus: number }> {
  const { api, transport } = await connectToCluster(options)
  try {
    const source = await readClusterOnce({ api, transport, clock: systemClock, guests: options.guests })
    if (options.world !== null) writeCopy(source, options.world)
    if (options.guest !== null) {
      const found = await diagnoseGuestOnce(source, api, findGuest(source, options.guest), systemClock)
      const report = options.json ? JSON.stringify(found, null, 2) : formatGuestReport(found, options)
      return { report, exitStatus: found.causes.length > 0 ? 1 : 0 }
    }
    const found = diagnoseOnce(source, options.profile, unixSeconds(systemClock))
    return {
      report: await (options.json ? formatJsonReport : formatTextReport)(found, options),
      exitStatus: exitOf(found),
    }
  } finally {
    await transport.close()
  }
}

/** Writes the world file, but never overwrites an existing file. */
function writeCopy(source: ReadingsSource, path: string) {
  const { file } = exportAnonymizedWorld(source, unixSeconds(systemClock))
  try {
    writeFileSync(path, `${JSON.stringify(file, null, 2)}\n`, { flag: 'wx', mode: 0o600 })
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error'
    const why = code === 'EEXIST' ? 'already exists. Choose another name' : `cannot be written (${code})`
    throw new DiagnoseError(`${path} ${why}.`)
  }
  process.stderr.write(`Written to ${path}. To load it in the demo: npx -y pnpm@12 demo --world ${path}\n`)
}

const exitOf = ({ roots }: OneOffDiagnosis) =>
  Math.max(0, ...roots.map(({ cause }) => ({ critical: 2, warning: 1, notice: 0 })[cause.severity]))

async function run(flags: DiagnoseFlags): Promise<number> {
  const options = parseDiagnoseOptions(flags)
  try {
    const { report, exitStatus } = await check(options)
    process.stdout.write(`${report}\n`)
    return exitStatus
  } catch (error) {
    const [first] = options.endpoints
    throw error instanceof PveError && first ? await explainPveError(error, first) : error
  }
}

/** Reads a cluster once and applies all rules, on the command line. See `--help`. */
export async function diagnose(flags: DiagnoseFlags): Promise<void> {
  try {
    process.exitCode = await run(flags)
  } catch (error) {
    // A bug in Steward is not a finding: it needs another exit status, and its text must be made safe for the terminal.
    const message =
      error instanceof DiagnoseError
        ? error.message
        : `Steward failed: ${toPrintableText(error instanceof Error ? (error.stack ?? error.message) : String(error), 4000)}`
    process.stderr.write(`${message}\n`)
    process.exitCode = couldNotCheck
  }
}
