import { partialDeepStrictEqual } from 'node:assert'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { replayRequests, type ApiRequestStep } from '../testing/replay-requests.ts'
import '../bundle.ts'
import { dataFixtureSteps, setupSteps, unattendedWorkSteps } from '../testing/record-steps.ts'
import { createStepClient, placeholderValues, startProgram } from '../testing/release-session.ts'
import { writeDispatcherFile } from '../../apps/bff/src/channel/dispatcher-file.ts'

/**
 * Installs an earlier release, uses it, updates in the middle of changes, and downgrades again: `node
 * tools/packaging/check-update.ts COMMIT`. Nothing from before the update may be lost, and what the downgrade discards
 * must be reported.
 */
const root = join(import.meta.dirname, '../..')
const [, , commit = 'HEAD~1'] = process.argv
const place = mkdtempSync(join(tmpdir(), 'steward-update-'))
const before = join(place, 'before')
const data = join(place, 'data')
/** The recorded steps use this cluster ID. */
const cluster = 'home'
const account = { cluster, username: 'root', realm: 'pam', password: 'steward-demo' }

function step(what: string, checks: Readonly<Record<string, boolean>>) {
  const failed = Object.entries(checks).flatMap(([name, isSo]) => (isSo ? [] : [`\n       not so: ${name}`]))
  console.log(`${failed.length === 0 ? 'ok    ' : 'FAILED'} ${what}${failed.join('')}`)
  if (failed.length > 0) process.exitCode = 1
}

try {
  execFileSync('git', ['worktree', 'add', '--quiet', '--detach', before, commit], { cwd: root })
  const install = ['-y', 'pnpm@12', 'install', '--frozen-lockfile', '--prefer-offline']
  execFileSync('npx', install, { cwd: before, stdio: 'ignore', env: { ...process.env, CI: 'true' } })
  await check()
} finally {
  execFileSync('git', ['worktree', 'remove', '--force', before], { cwd: root })
  rmSync(place, { recursive: true, force: true })
}

async function check() {
  const dispatcher = writeDispatcherFile(tmpdir())
  const options = ['--scenario', 'home-lab', '--speed', '20', '--dispatcher', dispatcher]
  const simulator = startProgram(join(root, 'packages/pve-simulator/src/main.ts'), options)
  const world = JSON.parse(await simulator.found(/\}\n$/))
  const address = { url: '', control: world.control }
  const cookies = new Map<string, string>()
  const send = createStepClient(address, cookies)
  const env = { STEWARD_DATA_DIR: data, STEWARD_PORT: '0', STEWARD_LOG_LEVEL: 'error' }
  const start = async (script: string, greets: RegExp) => {
    const steward = startProgram(script, [], env)
    const greeting = await steward.found(greets)
    address.url = /Steward is at (\S+)/.exec(greeting)?.[1] ?? ''
    return { steward, greeting }
  }
  const read = async (path: string) => JSON.stringify((await send('GET', path, undefined)).body)
  const oldScript = join(before, 'apps/bff/src/main.ts')

  const first = await start(oldScript, /code:\s+\S+\n/)
  const given = placeholderValues(world, first.greeting)
  const refused: string[] = []
  const note = ({ call }: ApiRequestStep, { status }: { status: number }) => {
    if (status >= 400) refused.push(call)
  }
  await replayRequests(setupSteps, given, send, note)
  const hasGuestUpdates = !refused.some((call) => call.includes('/guest-updates/'))
  if (hasGuestUpdates) await replayRequests(unattendedWorkSteps, given, send, note)
  await replayRequests(dataFixtureSteps, given, send, note)
  const [boards, targets] = await Promise.all(['/api/boards', '/api/notifications/targets'].map(read))
  const runsBefore = Object.keys(await runs(send))
  step(`the release before (${commit}) was used`, { 'it has runs': runsBefore.length > 5 })
  await first.steward.stop('SIGTERM')

  const second = await start(join(root, 'steward.mjs'), /(opens a read-only view|code):\s+\S+\n/)
  await send('POST', '/api/session/sign-in', account)
  // Lets the guest's installation end.
  if (hasGuestUpdates) await send('EVENT', '/time/advance', { seconds: 300 })
  const now = await endOf(send)
  step('updated in the middle of changes', {
    'boards are as before': keeps(await read('/api/boards'), boards),
    'notification targets are as before': keeps(await read('/api/notifications/targets'), targets),
    'every change is there': runsBefore.every((id) => id in now),
    'none is still running': Object.values(now).every((state) => state !== 'running'),
  })
  await send('PUT', `/api/clusters/${cluster}/freeze`, { frozen: true, until: null, reason: 'after the update' })
  await second.steward.stop('SIGTERM')

  const command = [join(root, 'steward.mjs'), 'restore', '--data-dir', data]
  const { stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' })
  console.log(`${stdout}${stderr}`.replaceAll(/^/gm, '       '))
  const third = await start(oldScript, /(opens a read-only view|code):\s+\S+\n/)
  await send('POST', '/api/session/sign-in', account)
  const back = await runs(send)
  step('went back', {
    'what came after the update is named': stdout.includes('after the update'),
    'boards are as before': (await read('/api/boards')) === boards,
    'every change is there': runsBefore.every((id) => id in back),
  })
  await third.steward.stop('SIGTERM')
  await simulator.stop('SIGTERM')
}

/** A later release may add fields to a reply, but must keep every value. */
function keeps(reply: string, earlier = ''): boolean {
  try {
    partialDeepStrictEqual(JSON.parse(reply), JSON.parse(earlier))
    return true
  } catch (error) {
    console.log(String(error))
    return false
  }
}

type Send = ReturnType<typeof createStepClient>

async function runs(send: Send): Promise<Record<string, string>> {
  const { body } = await send('GET', `/api/clusters/${cluster}/runs`, undefined)
  const rows: unknown = typeof body === 'object' && body !== null && 'rows' in body ? body.rows : body
  if (!Array.isArray(rows)) throw new Error(JSON.stringify(body))
  return Object.fromEntries(rows.map(({ id, state }) => [id, state]))
}

/** Waits until no change is running. */
async function endOf(send: Send) {
  let all = await runs(send)
  for (let tries = 0; tries < 300 && Object.values(all).includes('running'); tries += 1) {
    await new Promise((done) => setTimeout(done, 1000))
    all = await runs(send)
  }
  return all
}
