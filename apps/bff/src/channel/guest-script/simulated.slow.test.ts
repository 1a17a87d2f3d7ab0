import {
  parseApplicationHealth,
  parseApplicationJob,
  parseApplicationListing,
  parseGuestHealth,
  parseGuestInspection,
  parseInstallState,
  parseUpdateCount,
} from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { acquireSimulatorWithSsh } from '../../testing/acquire-simulator.ts'

/** The simulator has its own code for the script's reports, so this compares it with the parsers. */
let simulator: Simulator
beforeAll(async () => {
  simulator = await acquireSimulatorWithSsh(['--scenario', 'home-lab', '--quiet'])
})
afterAll(() => simulator.stop())

const set = (fields: object) => simulator.ask('/guest-system', { vmid: 107, set: fields })
async function run(...verb: string[]): Promise<string> {
  const words = ['exec', '107', '--', '/bin/sh', '-s', '--', ...verb]
  return (await simulator.ask<{ output: string }>('/shell', { node: 'alder', program: 'pct', words })).output
}

test('an inspection finds a healthy guest, and then its faults', async () => {
  const inspect = async () => parseGuestInspection(await run('inspect', 'example.org:443'), 'example.org:443')
  const healthy = await inspect()
  expect(Object.values(healthy ?? {})).not.toContain(null)
  expect(healthy).toMatchObject({
    interfaces: [{ isUp: true }],
    gateways: [{ answers: true }],
    nameservers: [{ answers: true }],
    failedServices: [],
    internet: { result: 'connected' },
  })
  await set({ nameservers: ['192.0.2.53'], silentHosts: ['192.0.2.53'] })
  expect(await inspect()).toMatchObject({ nameservers: [{ answers: false }], internet: { result: 'name-not-found' } })
})

const packages = [
  { name: 'openssl', from: '3.5.1-r0', to: '3.5.2-r0', security: true, breaks: 'caddy' },
  { name: 'successor', to: '2.0-r0' },
]

test.each([
  ['debian-13', 'apt', true],
  ['ubuntu', 'apt', true],
  ['rocky', 'dnf', true],
  ['opensuse', 'zypper', true],
  ['alpine', 'apk', null],
  ['arch', 'pacman', null],
])('the updates of %s are read', async (os, manager, isSecurity) => {
  await set({ os, packages, removals: ['predecessor'], held: ['pinned'] })
  expect(parseUpdateCount(await run('count'))).toMatchObject({
    manager,
    packages: [
      { name: 'openssl', from: '3.5.1-r0', to: '3.5.2-r0', isSecurity },
      { name: 'successor', from: null, to: '2.0-r0', isSecurity: isSecurity && false },
    ],
    removals: ['predecessor'],
    held: ['pinned'],
  })
  expect(parseGuestHealth(await run('health'))?.units?.active).toHaveLength(4)
})

test.each([
  [{ refresh: 'fails' }, 'refresh'],
  [{ refresh: 'repository-changed' }, 'repository-changed'],
  [{ refresh: 'interrupted' }, 'interrupted'],
  [{ locked: true }, 'locked'],
  [{ os: 'home-assistant' }, 'appliance'],
])('%o is reported as %s', async (fields, reason) => {
  await set({ os: 'debian-13', locked: false, ...fields })
  expect(parseUpdateCount(await run('count'))).toMatchObject({ reason })
})

test('an update that breaks a service takes its port away', async () => {
  await set({ os: 'debian-13', packages, locked: false, refresh: 'works', containers: [{ name: 'db', healthy: true }] })
  const count = parseUpdateCount(await run('count'))
  const id = '0123456789abcdef'
  expect(parseInstallState(await run('start', id, count.kind === 'counted' ? count.digest : ''))?.state).toBe('running')
  await simulator.advance(30)
  expect(parseInstallState(await run('state', id))).toMatchObject({
    state: 'succeeded',
    remaining: 0,
    needsReboot: false,
  })
  expect(parseGuestHealth(await run('health'))).toEqual({
    isBooting: false,
    units: { active: ['cron.service', 'ssh.service', 'vaultwarden.service'], failed: ['caddy.service'] },
    ports: [22, 8000],
    webPorts: [{ port: 8000, status: 200 }],
    network: expect.objectContaining({ leased: ['IPv4'] }),
    errors: [{ source: 'caddy.service', text: 'caddy: cannot open database' }],
    containers: [{ name: 'db', isHealthy: true }],
  })
})

test('a Compose project is listed, pulled, and broken by its new image', async () => {
  const [id, image] = ['0123456789abcdef', 'registry.example:5000/notes:latest']
  const service = { name: 'web', image, version: '1.0', port: 8080, remoteDatabase: '192.0.2.5:5432' }
  const services = [{ ...service, volumes: ['data', '/mnt/nas/notes:ro'] }]
  await set({
    mounts: [{ path: '/mnt/nas', type: 'nfs4', source: 'nas:/export' }],
    docker: { projects: [{ name: 'notes', page: 'https://notes.home.arpa/', services }] },
  })
  await simulator.ask('/registry', { image, version: '2.0', fails: 'restarting', error: 'no such column' })
  const listing = parseApplicationListing(await run('apps-count'))
  expect(listing).toMatchObject({ hasCompose: true, dataRoot: { path: '/var/lib/docker' } })
  expect(listing?.kind === 'listed' && listing.projects).toMatchObject([
    {
      files: 'unchanged',
      pages: ['https://notes.home.arpa/'],
      containers: [
        {
          version: '1.0',
          ports: [{ port: 8080, status: 200 }],
          mounts: [
            { volume: 'notes_data', fileSystems: [{ path: '/' }] },
            { volume: null, isReadOnly: true, fileSystems: [{ type: 'nfs4' }] },
          ],
          remoteDatabases: ['192.0.2.5:5432'],
          registry: { isNewer: true },
        },
      ],
    },
  ])
  const finish = async (action: string) => {
    await run('app-start', id, 'notes', action)
    await simulator.advance(30)
    return parseApplicationJob(await run('app-state', id, action))
  }
  const images = [{ service: 'web', from: { version: '1.0' }, to: { version: '2.0' } }]
  expect(await finish('pull')).toMatchObject({ state: 'succeeded', tags: 'old', images })
  expect(await finish('up')).toMatchObject({ state: 'succeeded', tags: 'new', images })
  expect(parseApplicationHealth(await run('app', 'notes'))).toMatchObject([
    { state: 'restarting', log: ['no such column'] },
  ])
})
