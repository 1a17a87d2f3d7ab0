import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { connect } from 'node:tls'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { sql, type Kysely } from 'kysely'
import { expect, test } from 'vitest'
import { bundledProgram } from '@steward/testing/bundled-program'
import { readConfig } from '../../config.ts'
import { openDatabase } from '../../data/store/database.ts'
import { migrations } from '../../data/store/migrations/migrations.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { auditLog } from '../../data/store/tables/audit.ts'
import { listenOnFreePort } from '../listen.ts'

const directory = () => mkdtempSync(join(tmpdir(), 'steward-process-'))

/** Runs the start command until it ends or reports that it listens. */
async function run(
  env: Record<string, string>,
): Promise<{ code: number | null; output: string; stop(): Promise<number | null> }> {
  const child = spawn(process.execPath, [await bundledProgram('server')], {
    env: {
      PATH: process.env['PATH'] ?? '',
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      STEWARD_LOG_LEVEL: 'warn',
      ...env,
    },
  })
  let output = ''
  const ended = new Promise<number | null>((done) => child.once('exit', done))
  return new Promise((settle) => {
    const stop = () => {
      child.kill('SIGTERM')
      return ended
    }
    const collect = (chunk: Buffer) => {
      output += chunk.toString()
      if (output.includes('enter this code') && /[2-9A-Z]{4}-[2-9A-Z]{4}-[2-9A-Z]{4}/.test(output))
        settle({ code: null, output, stop })
    }
    child.stdout.on('data', collect)
    child.stderr.on('data', collect)
    void ended.then((code) => settle({ code, output, stop }))
  })
}

async function certificateOf({ output }: { output: string }) {
  const port = Number(/Steward is at https:\/\/127\.0\.0\.1:(\d+)/.exec(output)?.[1])
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false })
  await new Promise((done) => socket.once('secureConnect', done))
  const certificate = socket.getPeerX509Certificate() ?? expect.fail('no certificate')
  socket.destroy()
  return certificate
}

test('a server prints an address and a code, refuses a second one, stops on SIGTERM, and keeps its certificate', async () => {
  const env = { STEWARD_DATA_DIR: directory(), STEWARD_PORT: '0', STEWARD_TLS: 'own' }
  const first = await run(env)
  const created = await certificateOf(first)
  expect(created.subjectAltName).toContain('127.0.0.1')

  const second = await run(env)
  expect(second.code).toBe(1)
  expect(second.output).toContain('Another Steward is running with the data in')
  expect(second.output).not.toContain('    at ')
  expect(await first.stop()).toBe(0)

  const third = await run(env)
  expect((await certificateOf(third)).fingerprint256).toBe(created.fingerprint256)
  expect(await third.stop()).toBe(0)
})

test('a port in use is reported with a solution', async () => {
  const server = createServer()
  const port = await listenOnFreePort(server)
  const ended = await run({ STEWARD_DATA_DIR: directory(), STEWARD_PORT: String(port) })
  server.close()
  expect(ended.code).toBe(1)
  expect(ended.output).toContain(`Port ${port} on 127.0.0.1 is already in use`)
  expect(ended.output).not.toContain('    at ')
})

test('a lock that cannot be written is not taken for another server', async () => {
  const dataDir = directory()
  mkdirSync(join(dataDir, 'steward.lock'))
  const ended = await run({ STEWARD_DATA_DIR: dataDir, STEWARD_PORT: '0' })
  expect(ended.code).toBe(1)
  expect(ended.output).toContain('steward.lock cannot be written')
  expect(ended.output).not.toContain('Another Steward')
})

test('a data directory that is a file is reported with a solution', async () => {
  const file = join(directory(), 'file')
  writeFileSync(file, 'not a folder')
  chmodSync(file, 0o600)
  const ended = await run({ STEWARD_DATA_DIR: file, STEWARD_PORT: '0' })
  expect(ended).toMatchObject({ code: 1 })
  expect(ended.output).toContain('STEWARD_DATA_DIR')
})

test('a damaged database and one of a newer version are refused and not changed', async () => {
  const damaged = directory()
  writeFileSync(join(damaged, 'steward.db'), 'this is no database at all, and long enough to be looked at '.repeat(20))
  await expect(openDatabase(damaged)).rejects.toThrow(/cannot be opened/)

  const newer = directory()
  const database = await openDatabase(newer)
  await database.destroy()
  const sqlite = new SQLite(join(newer, 'steward.db'))
  sqlite.prepare("insert into kysely_migration (name, timestamp) values ('9999-future', '2030')").run()
  sqlite.close()
  await expect(openDatabase(newer)).rejects.toThrow(/newer Steward/)
})

test('an older database is backed up before it is changed', async () => {
  const dataDir = directory()
  await (await openDatabase(dataDir)).destroy()
  const later = {
    ...migrations,
    '9999-later': {
      up: async (db: Kysely<never>) => {
        await sql`create table later (id integer) strict`.execute(db)
      },
    },
  }
  await (await openDatabase(dataDir, later)).destroy()
  expect(readdirSync(dataDir)).toContain('steward.db.before-9999-later')
  const backup = new SQLite(join(dataDir, 'steward.db.before-9999-later'), { readonly: true })
  expect(backup.prepare("select count(*) from sqlite_master where name = 'later'").pluck().get()).toBe(0)
  backup.close()
})

test('invalid settings are refused with their name', () => {
  expect(() => readConfig({ STEWARD_PORT: '99999' })).toThrow('STEWARD_PORT')
  expect(() => readConfig({ STEWARD_HOST: '0.0.0.0', STEWARD_TLS: 'off' })).toThrow('STEWARD_TRUSTED_PROXY')
  expect(() => readConfig({ STEWARD_PVE_URL: 'http://pve:8006' })).toThrow('STEWARD_PVE_URL')
  expect(() => readConfig({ STEWARD_DEMO_CONTROL_URL: 'http://10.0.0.1:1' })).toThrow('this machine')
  expect(readConfig({ STEWARD_HOST: '0.0.0.0' }).tls).toEqual({ mode: 'own' })
  expect(readConfig({ STEWARD_HOST: '0.0.0.0', STEWARD_TRUSTED_PROXY: '10.0.0.2' }).tls).toEqual({ mode: 'off' })
})

test('a sealed text opens only for its own purpose', () => {
  const seal = loadSecretCipher(directory(), null)
  const sealed = seal.seal('secret', 'a')
  expect(sealed).not.toContain(createHash('sha256').update('secret').digest('base64'))
  expect(seal.open(sealed, 'a')).toBe('secret')
  expect(() => seal.open(sealed, 'b')).toThrow()
})

test('the audit log reveals a row that was changed or removed', async () => {
  const dataDir = directory()
  const database = await openDatabase(dataDir)
  const audit = auditLog(database)
  const entry = {
    at: 1,
    cluster: null,
    user: 'root@pam',
    address: '::1',
    action: 'test',
    calls: [],
    outcome: 'done' as const,
    detail: '',
  }
  await Promise.all([1, 2, 3].map((at) => audit.append({ ...entry, at })))
  expect((await audit.check()).firstBroken).toBeNull()
  await database.updateTable('audit').set({ user: 'somebody' }).where('seq', '=', 2).execute()
  expect((await audit.check()).firstBroken).toBe(2)
  await database.deleteFrom('audit').where('seq', '=', 2).execute()
  expect((await audit.check()).firstBroken).toBe(3)
  await database.destroy()
})
