import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { gzipSync } from 'node:zlib'
import { recordingPath, type Recording } from '../apps/bff/src/testing/compatibility/recordings.ts'
import { dataFixtureSteps, renamedFieldSteps, setupSteps, unattendedWorkSteps } from './testing/record-steps.ts'
import { createStepClient, placeholderValues, startProgram } from './testing/release-session.ts'
import { replayRequests } from './testing/replay-requests.ts'

/**
 * Records the data directory of a release, left in the middle of runs, for apps/bff/src/testing/compatibility.
 *
 * git worktree add --detach ../release COMMIT && (cd ../release && npx -y pnpm@12 install --frozen-lockfile)
 * node tools/record-release.ts ../release COMMIT
 */
const [folder = '', commit = ''] = process.argv.slice(2)
const dataDir = mkdtempSync(join(tmpdir(), 'steward-release-'))

const { writeDispatcherFile } = await import(resolve(folder, 'apps/bff/src/channel/dispatcher-file.ts'))
const dispatcher: string = writeDispatcherFile(tmpdir())
const simulator = startProgram(join(folder, 'packages/pve-simulator/src/main.ts'), [
  '--scenario',
  'home-lab',
  '--speed',
  '20',
  '--dispatcher',
  dispatcher,
])
const world = JSON.parse(await simulator.found(/\}\n$/))
const steward = startProgram(join(folder, 'apps/bff/src/main.ts'), [], {
  STEWARD_DATA_DIR: dataDir,
  STEWARD_PORT: '0',
  STEWARD_LOG_LEVEL: 'error',
})
const greeting = await steward.found(/code:\s+\S+\n/)
const url = /Steward is at (\S+)/.exec(greeting)?.[1] ?? ''

const cookies = new Map<string, string>()
const send = createStepClient({ url, control: world.control }, cookies)
const given = placeholderValues(world, greeting)
const steps = [...setupSteps, ...unattendedWorkSteps, ...renamedFieldSteps, ...dataFixtureSteps]
let last: unknown = null
await replayRequests(steps, given, send, ({ call }, { status, body }) => {
  if (status >= 400) throw new Error(`${call} was refused: ${JSON.stringify(body)}\nafter ${JSON.stringify(last)}`)
  last = body
})
// Kills Steward without a clean shutdown, as a power failure would.
await Promise.all([steward.stop('SIGKILL'), simulator.stop('SIGTERM')])

const files = Object.fromEntries(
  readdirSync(dataDir)
    .filter((file) => statSync(join(dataDir, file)).isFile())
    .map((file) => [file, readFileSync(join(dataDir, file)).toString('base64')]),
)
const recording: Recording = { commit, recordedAt: given.now, cookies: Object.fromEntries(cookies), files }
const database = new DatabaseSync(join(dataDir, 'steward.db'))
const newest = database.prepare('select max(name) as name from kysely_migration').get()
database.close()
const target = recordingPath(String(newest?.['name']).slice(0, 4))
writeFileSync(target, gzipSync(JSON.stringify(recording), { level: 9 }))
rmSync(dataDir, { recursive: true, force: true })
console.log(`${target}: ${statSync(target).size} bytes`)
process.exit(0)
