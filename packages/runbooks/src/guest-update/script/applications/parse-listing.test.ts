import { expect, test } from 'vitest'
import { servicesOf } from '../../applications/describe.ts'
import { parseApplicationHealth, parseApplicationJob, parseApplicationListing, parseGuestInspection } from '../index.ts'
import {
  applicationCount,
  applicationHealth,
  applicationJob,
  containerRows,
  newDigest,
  newImage,
  oldDigest,
  oldImage,
  reference,
} from '../testing/recorded-applications.ts'
import { pagesOf, toolOf } from './labels.ts'
import { readDisks } from './parse-disks.ts'
import { registryAnswerOf } from './parse-registry.ts'

function listed(...edits: [string, string][]) {
  const listing = parseApplicationListing(edits.reduce((text, [a, b]) => text.replace(a, () => b), applicationCount))
  if (listing?.kind !== 'listed') throw new Error('the report was not read')
  return listing
}
const first = (...edits: [string, string][]) => listed(...edits).projects[0]?.containers[0]
const root = { path: '/', type: 'ext4', source: '/dev/sda1', isOnVirtualDisk: true, disks: ['scsi0'] }

test('a count has the projects, where their data is, and what the registry has', () => {
  expect(listed()).toMatchObject({
    projects: [{ name: 'notes', files: 'unchanged', tool: null, isSteward: false, pages: ['https://notes.example/'] }],
    containers: [],
    hasCompose: true,
    dataRoot: { path: '/var/lib/docker', freeBytes: 4096 * 1_500_000, fileSystems: [root] },
    otherServices: ['jellyfin'],
  })
  expect(first()).toMatchObject({
    service: 'notes',
    version: '1.0.0',
    health: 'healthy',
    uptimeSec: 360,
    startsAtBoot: true,
    ports: [{ port: 8083, isLoopback: false, isWeb: true, status: 500 }],
    mounts: [
      { volume: 'notes_data', driver: null, fileSystems: [root] },
      { volume: null, path: '/mnt/nas/media', fileSystems: [{ type: 'nfs4', isOnVirtualDisk: null }] },
    ],
    remoteDatabases: ['192.168.1.5:5432'],
    log: [expect.stringMatching(/^cannot connect with password=(?!hunter2)/)],
    registry: { kind: 'digest', digest: newDigest, isNewer: true },
  })
})

const running = (...lines: string[]): [string, string] => ['@processes\n', `@processes\n|${lines.join('\n|')}\n`]
const listening = (socket: string): [string, string] => ['@ports\n', `@ports\n|${socket}\n`]

test.each([
  ['postfix for local mail', [running('/postfix@-.service master'), listening('0100007F:0019')], []],
  ['an idle login', [running('/session-3.scope bash', '/init.scope (sd-pam)', '/dbus.service dbus-daemon')], []],
  ['postfix on a public address', [running('/postfix@-.service master'), listening('00000000:0019')], ['TCP 25']],
  ['a port that nothing explains', [listening(`${'0'.repeat(32)}:0801`)], ['TCP 2049']],
  ['a project that receives mail', [['"80/tcp","::","8083"', '"25/tcp","::","25"']], ['TCP 25']],
  ['a rootless container', [running('/docker-4f2a.scope postgres')], ['postgres']],
  ['a container of Podman', [running('/container mariadbd')], ['mariadbd']],
  ['a program in tmux', [running('/cron.service tmux: server', '/cron.service java')], ['java', 'tmux: server']],
  ['a program on Alpine', [running('/openrc.local node', '/openrc.chronyd chronyd')], ['node']],
] satisfies [string, [string, string][], string[]][])('beside Docker, %s counts as %j', (_, edits, names) => {
  const { otherServices, otherProcesses } = listed(
    ['|jellyfin.service', '|postfix@-.service\n|user@1000.service'],
    ...edits,
  )
  expect([otherServices, otherProcesses].flat()).toEqual(names)
})

test('the script of an earlier release cannot show that nothing else runs', () => {
  expect(listed(['@processes', '@other']).otherProcesses).toBeNull()
})

test('containerd’s image store has its own place, free space and sizes', () => {
  const { imageStore, projects } = listed(
    ['@free', `|["store","/var/lib/containerd"]\n@sizes\n|${oldImage} 1.25GB\n@store-free 4096 10\n@free`],
    ['@paths\n', '@paths\n|data\t/var/lib/containerd\t/var/lib/containerd\t.\n'],
  )
  expect(imageStore).toEqual({ path: '/var/lib/containerd', freeBytes: 40_960, fileSystems: [root] })
  expect(projects[0]?.containers[0]?.imageBytes).toBe(1.25e9)
})

test('a container in the network of another may not start at boot, and one that was killed for memory is marked', () => {
  const withHost = (row: string): [string, string] => ['|["label",', `|["host",${row}]\n|["label",`]
  expect(first(withHost('"container:",false'))?.startsAtBoot).toBe(false)
  expect(first(withHost('"bridge",true'), ['"running"', '"exited"'])?.isOutOfMemory).toBe(true)
})

test.each([
  ['"unless-stopped"', 'stopped'],
  ['"no"', 'exited'],
])('a container with the policy %s and the exit code 137 is %s', (policy, state) => {
  const [project] = listed(['"running",0', '"exited",137'], ['"unless-stopped"', policy]).projects
  expect(project && servicesOf(project)).toMatchObject([{ state }])
})

test.each([
  ['@failed no-docker\n', 'no-docker'],
  ['@failed docker-stopped\n', 'docker-stopped'],
  ['', 'unreadable'],
  ['@containers\n|["container","/cut\n', 'unreadable'],
])('the report %j has failed, and says nothing about a project', (body, reason) => {
  expect(parseApplicationListing(`@steward apps\n${body}@end`)).toEqual({ kind: 'failed', reason })
  expect(parseApplicationHealth(`@steward app\n${body}@end`)).toBeNull()
})

test('the quick report has the containers, and none of a project that is gone', () => {
  expect(parseApplicationHealth(applicationHealth)).toMatchObject([{ name: 'notes-notes-1', state: 'running' }])
  expect(parseApplicationHealth('@steward app\n@containers\n|\n@end')).toEqual([])
})

test('a container of “compose run” is left out, and one without the hash is outside Compose', () => {
  expect(listed(['"False"', '"True"']).projects).toEqual([])
  expect(listed(['config-hash', 'other'])).toMatchObject({ projects: [], containers: [{ service: null, tool: null }] })
})

test('a label cannot forge a row or hide text', () => {
  const service = JSON.stringify('a\n@end\n|["container","/b"]\u202e\u001b[2J')
  expect(first(['service","notes"', `service",${service}`])?.service).toBe('a@end|["container","/b"]')
})

test.each<[string, [string, string], object[]]>([
  ['a socket', ['data\t/srv/media', 'special\t/srv/media'], []],
  ['a path that did not answer', ['/srv/media\t/mnt', '/other\t/mnt'], [{ path: '/srv/media', fileSystems: [] }]],
  ['a row that is too long', ['"/srv/media"', `"/${'x'.repeat(1000)}"`], [{ isReadOnly: false, fileSystems: [] }]],
  ['a share that is mounted read-only', ['/mnt/nas rw,rw', '/mnt/nas ro,rw'], [{ isReadOnly: true }]],
  ['a path with a share below it', ['\t/mnt/nas/media', '\t/mnt'], [{ fileSystems: [root, { path: '/mnt/nas' }] }]],
  ['a path that only begins like a share', ['\t/mnt/nas/media', '\t/mnt/nas2'], [{ fileSystems: [root] }]],
  ['a mount onto itself', ['nfs4 nas:/export /', 'ext4 /dev/sda1 /mnt/nas'], [{ fileSystems: [root] }]],
])('the bind mount of %s', (_, edit, mounts) => {
  expect(first(edit)?.mounts.slice(1)).toMatchObject(mounts)
})

test.each([
  ['"/srv/media","notes_data","local","none"', { path: '/mnt/nas/media', driver: null }],
  ['"","notes_data","local","nfs"', { driver: 'nfs' }],
  ['"","notes_data","rclone",""', { driver: 'rclone' }],
  ['"","other","local",""', { fileSystems: [] }],
])('the volume %s', (row, mount) => {
  expect(first(['"","notes_data","local",""', row])?.mounts[0]).toMatchObject(mount)
})

test.each([
  ['1E01A8C0', []],
  ['020012AC', []],
  ['0100007F', []],
  ['0000000000000000FFFF00000501A8C0', ['192.168.1.5:5432']],
  ['B80D0120000000000000000001000000', ['[2001:db8:0:0:0:0:0:1]:5432']],
])('a connection to %s is to the databases %j outside the guest', (address, databases) => {
  expect(first(['0501A8C0', address])?.remoteDatabases).toEqual(databases)
})

test('disks are found through partitions and LVM', () => {
  const placementOf = readDisks([
    '../0000:06:0b.0/virtio3/block/vda\t\t\t\t',
    '../0000:06:0b.0/virtio3/block/vda/vda3\t\t\t\t',
    '../virtual/block/dm-0\tvda3 \tvg-root\t\t',
    '../host6/block/sdb\t\t\tWDC WD40EFRX\t',
  ])
  expect(placementOf('xfs', '/dev/mapper/vg-root')).toEqual({ isOnVirtualDisk: true, disks: ['virtio1'] })
  expect(placementOf('ext4', '/dev/sdb')).toEqual({ isOnVirtualDisk: false })
  expect(placementOf('btrfs', '/dev/vda3')).toEqual({ isOnVirtualDisk: null })
  expect(placementOf('ext4', '/dev/loop3')).toEqual({ isOnVirtualDisk: null })
})

const list = [`manifest ${newDigest}`, `config ${newImage}`, `manifest ${newDigest}`]
test.each<[string, string[], string[] | undefined, object]>([
  ['the same digest', [oldDigest], [oldDigest], { isNewer: false }],
  ['a list with the running image', [...list, `config ${oldImage}`], [oldDigest], { isNewer: false }],
  ['a list without it', list, [oldDigest], { isNewer: true }],
  ['a list, in containerd’s store', list, [oldImage], { kind: 'failed' }],
  ['a digest, of an image that was not read', [newDigest], undefined, { kind: 'failed' }],
  ['a limit', ['limited'], [], { reason: 'limited' }],
  ['nothing', [], [oldDigest], { reason: 'no-answer' }],
])('the registry answers with %s', (_, answers, digests, expected) => {
  expect(registryAnswerOf(answers, oldImage, digests)).toMatchObject(expected)
})

const labels = (given: Record<string, string>) => new Map(Object.entries(given))

test.each([
  [{ 'com.docker.compose.project.working_dir': '/data/compose/12' }, 'Portainer'],
  [{ 'com.docker.compose.project.working_dir': '/opt/stacks/portainer' }, null],
  [{ 'com.centurylinklabs.watchtower.enable': 'true' }, 'Watchtower'],
  [{ 'com.centurylinklabs.watchtower.enable': 'false' }, null],
])('%j belongs to %s', (given, tool) => {
  expect(toolOf('web', labels(given))).toBe(tool)
})

test('pages are web addresses without a login or a query', () => {
  const proxied = labels({
    'traefik.http.routers.a.rule': 'Host(`a.example`) && PathPrefix(`/app`)',
    'traefik.http.routers.b.rule': 'Host(`b.example`)',
    'traefik.http.routers.b.entrypoints': 'websecure',
    caddy: '*.example, c.example',
    'homepage.href': 'https://me:secret@d.example/?key=1',
    'glance.url': 'file:///etc/passwd',
  })
  expect(pagesOf([proxied]).join(' ')).toBe(
    'https://b.example/ https://c.example/ https://d.example/ http://a.example/app',
  )
})

test('a job has the images that differ, and which of them the tags name', () => {
  const withTag = (id: string) =>
    parseApplicationJob(applicationJob.replace(`|${reference} ${oldImage}`, `|${reference} ${id}`))
  expect(withTag(oldImage)?.images).toEqual([
    {
      service: 'notes',
      image: reference,
      from: { id: oldImage, version: '1.0.0' },
      to: { id: newImage, version: '1.1.0', digest: newDigest },
    },
  ])
  expect([oldImage, newImage, ''].map((id) => withTag(id)?.tags)).toEqual(['old', 'new', null])
  expect(parseApplicationJob(applicationJob.replace(newImage, oldImage))).toMatchObject({ images: [], tags: null })
  expect(parseApplicationJob(applicationJob.replace('Status:', 'token=hunter2'))?.log).not.toContain('hunter2')
})

test.each([
  ['"restarting",1,""', ['restarting']],
  ['"running",0,"unhealthy"', ['unhealthy']],
  ['"exited",2,"unhealthy"', ['exited']],
  ['"exited",143,"unhealthy"', []],
  ['"running",0,"healthy"', []],
])('an inspection takes a Compose container with %s for %j', (state, states) => {
  const rows = containerRows.replace('"running",0,"healthy"', state)
  const older = '@failed-units\n@restarting\n|notes-notes-1 Restarting (1) 3 seconds ago'
  const found = parseGuestInspection(`@steward inspect\n${older}\n@containers\n${rows}\n@end`)
  expect(found?.failedServices?.map(({ compose }) => compose?.state)).toEqual(states)
})
