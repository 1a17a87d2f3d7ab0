import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readConfig } from './config.ts'
import { createTestDirectory } from './data/store/testing/data.ts'

test.each([
  [undefined, ''],
  ['/', ''],
  ['steward', '/steward'],
  ['/home/steward/', '/home/steward'],
])('STEWARD_PATH=%s is %s', (STEWARD_PATH, path) => {
  expect(readConfig({ STEWARD_PATH }).path).toBe(path)
})

test('the configured address is also a name of this server', () => {
  const { url, names } = readConfig({ STEWARD_URL: 'https://home.example:8443/steward/', STEWARD_NAMES: 'nas.example' })
  expect(url).toBe('https://home.example:8443/steward')
  expect(names).toEqual(['nas.example', 'home.example'])
  expect(() => readConfig({ STEWARD_URL: 'home.example' })).toThrow('STEWARD_URL')
})

test('a path that is also a page of Steward is refused', () => {
  for (const path of ['/c', '/settings/x', '/a b'])
    expect(() => readConfig({ STEWARD_PATH: path }), path).toThrow('STEWARD_PATH')
})

test('settings and a token file that were saved on Windows are read', () => {
  const tokenFile = join(createTestDirectory(), 'token')
  writeFileSync(tokenFile, '\uFEFFuser@pve!name=secret\r\n', 'utf16le')
  const env = { STEWARD_LOG_LEVEL: 'warn\r', STEWARD_HOST: '127.0.0.1\r', STEWARD_PVE_URL: 'https://192.0.2.1:8006\r' }
  expect(readConfig({ ...env, STEWARD_PVE_TOKEN_FILE: `${tokenFile}\r` })).toMatchObject({
    logLevel: 'warn',
    host: '127.0.0.1',
    pve: { token: 'user@pve!name=secret' },
  })
})

test('the node for the setup needs both its address and its fingerprint', () => {
  const env = { STEWARD_SETUP_ADDRESS: '192.0.2.10:8006', STEWARD_SETUP_FINGERPRINT: `${'ab:'.repeat(31)}ab` }
  expect(readConfig(env).setupNode).toEqual({ address: '192.0.2.10:8006', fingerprint: `${'AB:'.repeat(31)}AB` })
  for (const name of Object.keys(env)) expect(() => readConfig({ ...env, [name]: '' })).toThrow(name)
})
