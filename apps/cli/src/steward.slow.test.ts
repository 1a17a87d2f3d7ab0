import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openDatabase } from '@steward/bff/database'
import { loadSecretCipher } from '@steward/bff/secret-cipher'
import { versionStore } from '@steward/bff/version-store'

const folder = mkdtempSync(join(tmpdir(), 'steward-command-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Runs the command as a process, because scripts rely on its exit status. */
function steward(args: readonly string[], { env = {}, input = '' } = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(import.meta.dirname, 'steward.ts'), ...args], {
    cwd: folder,
    env: { PATH: process.env['PATH'], NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'], HOME: folder, ...env },
    input,
    encoding: 'utf8',
  })
  return { status, stdout, stderr }
}

test.each([
  [['--help'], /steward restore \[FILE\][^]*--data-dir/],
  [['help'], /steward restore \[FILE\]/],
  [['serve', '--help'], /--port[^]*--host[^]*--data-dir/],
  [['demo', '-h'], /^(?![^]*--data-dir)[^]*--pve[^]*--guests/],
  [['backup', '--', '--help'], /--password-file/],
])('steward %j lists the options that are accepted', (args, text) => {
  const { status, stdout } = steward(args)
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringMatching(text) })
})

test('the version is that of the package', () => {
  const { version }: { version: string } = JSON.parse(
    readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8'),
  )
  for (const args of [['version'], ['--version']])
    expect(steward(args)).toEqual({ status: 0, stdout: `${version}\n`, stderr: '' })
})

test.each([
  [['start'], 'There is no command "start"'],
  [['--port'], "'--port <number>' argument missing"],
  [['--color', 'red'], "Unknown option '--color'"],
  [['serve', 'now'], 'Too many arguments'],
  [['demo', '--data-dir', 'here'], "Unknown option '--data-dir'"],
  [['--port', 'high'], 'The port is "high"'],
  [['restore', 'none.backup'], 'There is no file none.backup'],
  [['backup', '--data-dir', 'none'], 'There is no Steward data in'],
  [['versions'], "Missing required argument 'FOLDER'"],
])('steward %j is refused with a sentence', (args, reason) => {
  const { status, stderr } = steward(args)
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining(reason) })
  expect(stderr).not.toContain('    at ')
})

test('versions of settings become files that PVE can read', async () => {
  const data = join(folder, 'versions')
  mkdirSync(data)
  const database = await openDatabase(data)
  const store = versionStore(database)
  const settings = { memory: '2048', description: 'Media\n100 % mine' }
  const id = await store.begin({ cluster: 'home', kind: 'guest', subject: '101' }, settings, 1_798_000_000)
  await store.add(
    id,
    { ...settings, memory: '4096' },
    {
      at: 1_798_000_600,
      after: 1_798_000_500,
      by: { user: 'mia@pve', at: 1_798_000_550, run: null },
      changes: [{ key: 'memory', from: '2048', to: '4096' }],
    },
  )
  await store.begin({ cluster: 'home', kind: 'job', subject: '../up' }, { schedule: 'daily' }, 1_798_000_000)
  await database.destroy()
  expect(steward(['versions', 'settings', '--data-dir', data])).toMatchObject({ status: 0 })
  const read = (file: string) => readFileSync(join(folder, 'settings/home', file), 'utf8')
  expect(read('guest/101.conf')).toBe('#Media\n#100 %25 mine\nmemory: 4096\n')
  expect(read('guest/101/until 2026-12-23 04.36.40.conf')).toBe(
    '#Changed after this by mia@pve: memory\n#Media\n#100 %25 mine\nmemory: 2048\n',
  )
  expect(read('job/%2E.%2Fup.conf')).toBe('schedule: daily\n')
})

describe('backup and restore', () => {
  const from = join(folder, 'from')
  const password = join(folder, 'password')
  beforeAll(async () => {
    mkdirSync(from)
    writeFileSync(password, 'correct horse\r\n')
    const database = await openDatabase(from)
    loadSecretCipher(from, null)
    await database.insertInto('settings').values({ key: 'mark', value: 'kept over all' }).execute()
    const device = { id: 'a', created_at: 0, name: 'Kitchen', board: 'b', code: '', key_hash: '', last_seen_at: 0 }
    await database
      .insertInto('board_devices')
      .values({ ...device, locked: 0, address: '', wrong_pins: 0, pin_locked_until: 0 })
      .execute()
    await database.destroy()
  })

  test('one command writes the data to a file, and another restores it on a new machine', async () => {
    const made = steward(['backup', 'a.backup', '--data-dir', from, '--password-file', password])
    expect(made).toMatchObject({ status: 0, stdout: expect.stringContaining('a.backup is written') })
    const to = join(folder, 'to')
    const restored = steward(['restore', 'a.backup'], { env: { STEWARD_DATA_DIR: to }, input: 'correct horse\n' })
    expect(restored).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^Restored[^]*Pair these devices.*\n {2}Kitchen\n$/),
    })
    const database = await openDatabase(to)
    const row = await database.selectFrom('settings').select('value').where('key', '=', 'mark').executeTakeFirst()
    await database.destroy()
    expect(row).toEqual({ value: 'kept over all' })
  })

  test('an existing file is never replaced, and a short password is refused', () => {
    writeFileSync(join(folder, 'mine'), 'my file')
    const taken = steward(['backup', 'mine', '--data-dir', from, '--password-file', password])
    expect(taken).toMatchObject({ status: 1, stderr: expect.stringContaining('mine already exists') })
    expect(readFileSync(join(folder, 'mine'), 'utf8')).toBe('my file')
    const short = steward(['backup', 'short.backup', '--data-dir', from], { input: 'horse\n' })
    expect(short).toMatchObject({ status: 1, stderr: expect.stringContaining('at least 8 characters') })
    expect(existsSync(join(folder, 'short.backup'))).toBe(false)
  })

  test('a missing directory and a missing password are reported', () => {
    const nowhere = steward(['backup', 'none/a.backup', '--data-dir', from, '--password-file', password])
    expect(nowhere).toMatchObject({ status: 1, stderr: expect.stringContaining('There is no directory') })
    const silent = steward(['backup', 'a2.backup', '--data-dir', from])
    expect(silent).toMatchObject({ status: 1, stderr: expect.stringContaining('--password-file') })
  })

  test('without --data-dir, data in the current directory is used, or else that in the home directory', () => {
    const home = join(folder, 'share')
    const none = steward(['backup'], { env: { XDG_DATA_HOME: home } })
    expect(none.stderr).toContain(`There is no Steward data in ${join(home, 'steward')}`)
    cpSync(from, join(folder, 'data'), { recursive: true })
    const found = steward(['backup', 'b.backup'], { env: { XDG_DATA_HOME: home }, input: 'correct horse\n' })
    expect(found).toMatchObject({ status: 0, stdout: expect.stringContaining('b.backup is written') })
  })
})
