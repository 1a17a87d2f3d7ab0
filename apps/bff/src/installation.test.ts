import { expect, test } from 'vitest'
import { updateCommandsOf, detectInstallationKind, listenInstructionsOf } from './installation.ts'

const files = (texts: Readonly<Record<string, string>>) => ({
  has: (path: string) => path in texts,
  read: (path: string) => texts[path] ?? '',
})

test.each([
  ['clone', '/home/lena/steward', { '/home/lena/steward/pnpm-workspace.yaml': '', '/.dockerenv': '' }],
  ['clone', '/home/lena/steward/dist/steward', { '/home/lena/steward/pnpm-workspace.yaml': '' }],
  ['debian', '/usr/lib/steward', { '/var/lib/dpkg/info/steward.list': '' }],
  ['lxc', '/usr/lib/steward', { '/var/lib/dpkg/info/steward.list': '', '/run/systemd/container': 'lxc' }],
  ['container', '/app', { '/.dockerenv': '' }],
  ['container', '/app', { '/run/.containerenv': '' }],
  ['home-assistant', '/app', { '/.dockerenv': '', '/data/options.json': '{}' }],
  ['npm', '/usr/local/lib/node_modules/steward/dist/steward', {}],
  ['npm', '/home/lena/.cache/steward/7edaaaa0b7f9e591', {}],
  ['archive', '/opt/steward', { '/.dockerenv': '' }],
])('%s is recognised at %s', (kind, directory, texts) => {
  expect(detectInstallationKind(directory, files(texts))).toBe(kind)
})

test.each([
  ['clone', null, 'npx -y pnpm@12 start --host 0.0.0.0', 'npx -y pnpm@12 demo --host 0.0.0.0'],
  ['npm', null, 'steward --host 0.0.0.0', 'steward demo --host 0.0.0.0'],
  ['archive', null, './steward/steward --host 0.0.0.0', './steward/steward demo --host 0.0.0.0'],
  ['debian', '/etc/default/steward', 'STEWARD_HOST=0.0.0.0', 'steward demo --host 0.0.0.0'],
] as const)('%s is opened to other devices in its own way', (kind, file, line, demo) => {
  expect(listenInstructionsOf(kind, false)).toEqual({ file, line })
  expect(listenInstructionsOf(kind, true)).toEqual({ file: null, line: demo })
})

test('the commands for an update repeat the settings of this server', () => {
  const started = { dataDir: '/srv/my data', host: '0.0.0.0', port: 9000 }
  const start = "/srv/app/steward --data-dir '/srv/my data' --host 0.0.0.0 --port 9000"
  const unpack = 'tar -xzf steward-….tar.gz --strip-components 1 -C /srv/app'
  expect(updateCommandsOf('archive', started, { program: '/srv/app' })).toEqual({
    update: [unpack, start],
    back: ["/srv/app/steward restore --data-dir '/srv/my data'", unpack, start],
  })
  expect(updateCommandsOf('npm', { dataDir: '/d', host: '127.0.0.1', port: 8088 }).update[1]).toBe(
    'steward --data-dir /d',
  )
})

test('a container on Proxmox VE is updated and downgraded by the script on its node', () => {
  const { update, back } = updateCommandsOf('lxc', { dataDir: '/var/lib/steward', host: '0.0.0.0', port: 8088 })
  for (const line of [...update, ...back]) expect(line).toMatch(/^sh \/root\/steward\/update\.sh /)
})

test('a published release is updated without a clone or a file name', () => {
  const started = { dataDir: '/data', host: '0.0.0.0', port: 8088 }
  const origin = { repository: 'https://git.example/a/b', image: 'images.example/a/b' }
  expect(updateCommandsOf('lxc', started, origin).update).toEqual(['sh /root/steward/update.sh'])
  const { update, back } = updateCommandsOf('container', started, origin)
  expect(update).toEqual(['docker compose pull', 'docker compose up -d'])
  expect(back.slice(2)).toEqual(['STEWARD_IMAGE=images.example/a/b:… docker compose up -d'])
  expect(updateCommandsOf('container', started, { ...origin, image: null }).update).toContain('git pull')
})
