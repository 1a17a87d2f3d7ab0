import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { publicNamesOfRelease } from '../apps/bff/src/testing/compatibility/names.ts'
import { replayRequests, type ApiRequestStep } from '../apps/bff/src/testing/compatibility/replay-requests.ts'
import { type ResponseShape, responseShapeOf } from '../apps/bff/src/testing/compatibility/shape.ts'
import { dataFixtureSteps, apiClientSteps, unattendedWorkSteps } from './testing/record-steps.ts'
import { createStepClient, placeholderValues, startProgram } from './testing/release-session.ts'

/**
 * Records a release for the compatibility tests (apps/bff/src/testing/compatibility): its API responses, and a data
 * directory that was left in the middle of a run.
 *
 * git worktree add --detach ../release COMMIT && (cd ../release && npx -y pnpm@12 install --frozen-lockfile)
 * node tools/record-release.ts ../release COMMIT
 */
const [folder = '', name = ''] = process.argv.slice(2)
const dataDir = mkdtempSync(join(tmpdir(), 'steward-release-'))

// The dispatcher's directory differs between releases.
const dispatcher = join(folder, globSync('apps/bff/src/**/steward-dispatch.sh', { cwd: folder })[0] ?? '')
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
const answers: { step: ApiRequestStep; status: number; shape: ResponseShape }[] = []
const note = (step: ApiRequestStep, status: number, body: unknown) => {
  console.log(status, step.call, status >= 400 ? JSON.stringify(body) : '')
}
await replayRequests(apiClientSteps, given, send, (step, { status, body }) => {
  note(step, status, body)
  // Routes that this release does not have yet are ignored.
  if (status < 400) answers.push({ step, status, shape: responseShapeOf(body) })
})
let last: unknown = null
await replayRequests([...unattendedWorkSteps, ...dataFixtureSteps], given, send, (step, { status, body }) => {
  note(step, status, body)
  if (status >= 400) throw new Error(`refused after ${JSON.stringify(last)}`)
  last = body
})
// Kills Steward without a clean shutdown, as a power failure would.
await Promise.all([steward.stop('SIGKILL'), simulator.stop('SIGTERM')])

const files = Object.fromEntries(
  readdirSync(dataDir)
    .filter((file) => statSync(join(dataDir, file)).isFile())
    .map((file) => [file, readFileSync(join(dataDir, file)).toString('base64')]),
)
const record = {
  recordedAt: given.now,
  cookies: Object.fromEntries(cookies),
  names: publicNamesOfRelease(folder),
  answers,
  files,
}
const { version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const target = join(import.meta.dirname, '../apps/bff/src/testing/compatibility/releases', `${version}-${name}.json.gz`)
writeFileSync(target, gzipSync(JSON.stringify(record), { level: 9 }))
rmSync(dataDir, { recursive: true, force: true })
console.log(`${target}: ${statSync(target).size} bytes`)
process.exit(0)
