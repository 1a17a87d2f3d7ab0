import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseApplicationJob, parseApplicationListing } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { applicationScript } from '../guest-scripts.ts'

/** Runs the real script with a temporary directory as the guest’s `/`, and a fake Docker with one service. */
let top: string
const id = '0123456789abcdef'
const [oldImage, newImage] = ['a', 'b'].map((digit) => `sha256:${digit.repeat(64)}`)

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(top, path)), { recursive: true })
  writeFileSync(join(top, path), text, { mode: 0o755 })
}
const read = (path: string) => (existsSync(join(top, path)) ? readFileSync(join(top, path), 'utf8').trim() : '')

const docker = () => String.raw`#!/bin/sh
cd ${top}
echo "$*" | head -n 1 >>calls
case "$*" in
  ps*title=Steward) cat steward ;;
  ps*) echo c1 ;;
  'info -f {{.DockerRootDir}}') echo "$PWD/data" ;;
  info*) cat driver ;;
  'image ls'*) echo ${oldImage} 1.25GB ;;
  'container inspect -f {{if'*) cat rows ;;
  'container inspect -f {{json'*) echo "\"web\" running notes:1 $(cat runs) \"f00\" 2099 c1 free" ;;
  'container inspect -f {{$l'*) printf '"%s"\n--file="compose.yaml"\n' "$PWD" ;;
  'container inspect -f {{index'*) cat ends ;;
  'container inspect'*) echo /notes-web-1 ;;
  'image inspect -f {{.Id}}'*) cat tag ;;
  'image inspect -f {{$id'*) printf 'known\nnotes@sha256:1\n' ;;
  'image inspect -f {{json'*) cat image-labels ;;
  pull*) echo ${newImage} >tag; [ ! -e offline ] && echo Digest: ${newImage} ;;
  'tag '*' notes:1') echo "$2" >tag ;;
  *'-f - '*) grep -q 'network_mode: container:c1$' && echo 'web f00' ;;
  *'config --hash'*) echo "web $(cat compose.yaml)" ;;
  *'config --services') cat jobs; echo web ;;
  *' config'*) cat network; echo "password: hunter2 $(cat compose.yaml)" ;;
  *--dry-run*) echo 'Container notes-web-1  Recreate' ;;
  *--no-start*) cp tag runs ;;
esac`

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'steward-guest-'))
  write('usr/bin/docker', docker())
  for (const name of ['sync', 'ip']) write(`usr/bin/${name}`, '#!/bin/sh')
  write('proc/7/comm', 'dockerd\n')
  write('compose.yaml', 'f00')
  for (const name of ['tag', 'runs']) write(name, `${oldImage}\n`)
})
afterEach(() => rmSync(top, { recursive: true, force: true }))

function run(...words: string[]) {
  const input = applicationScript
    .replace(/^PATH=.*$/m, `PATH=${top}/usr/bin:/usr/bin:/bin`)
    .replace('\ntop=\n', `\ntop=${top}\n`)
    // In the foreground, so that no test has to wait.
    .replace('setsid "$@" >/dev/null &', '"$@" >/dev/null')
  return spawnSync('/bin/sh', ['-s', '--', ...words], { input, encoding: 'utf8' })
}
const act = (action: string) => parseApplicationJob(run('app-start', id, 'notes', action).stdout)

test('the tag only moves for the update, and an action that has succeeded is not repeated', () => {
  expect(act('pull')).toMatchObject({ state: 'succeeded', tags: 'old', images: [{ to: { id: newImage } }] })
  act('pull')
  expect(read('calls').match(/^pull /gm)).toHaveLength(1)
  write('compose.yaml', 'edited')
  expect(act('up')).toMatchObject({ state: 'changed', tags: 'old' })
  write('compose.yaml', 'f00')
  expect(act('up')).toMatchObject({ state: 'succeeded', tags: 'new', log: '' })
  expect(read('runs')).toBe(newImage)
  expect(act('revert')).toMatchObject({ state: 'succeeded', tags: 'old', log: '' })
  expect(read('runs')).toBe(oldImage)
})

test('a finished job with the same image runs again, but no service that was stopped or has a profile', () => {
  write('jobs', 'migrate\nworker\nbackup\n')
  const ends = [
    'web running:0:always notes:1',
    'migrate exited:0:no notes:1',
    'worker exited:0:always notes:1',
    'reset exited:0:no notes:1',
    'backup exited:0:no other:1',
  ]
  write('ends', ends.join('\n'))
  act('pull')
  act('up')
  expect(
    read('calls')
      .split('\n')
      .find((call) => call.includes('--no-recreate')),
  ).toMatch(/ web --scale=migrate=1 migrate$/)
})

test('a service in the network of another does not count as edited', () => {
  write('compose.yaml', 'hash-before-the-container-is-known')
  write('network', '    network_mode: service:web\n')
  expect(act('pull')?.state).toBe('succeeded')
})

test('a download that fails leaves the tag as it was', () => {
  write('offline')
  expect(act('pull')).toMatchObject({ state: 'failed', images: [] })
  expect(read('tag')).toBe(oldImage)
})

test.each([
  ['Steward’s own project', 'steward', 'c1', 'failed'],
  ['an image that names Compose files', 'image-labels', '{"com.docker.compose.project.config_files":"/x"}', 'changed'],
])('%s is refused', (_, file, text, state) => {
  write(file, text)
  expect(act('pull')?.state).toBe(state)
  expect(read('calls')).not.toMatch(/^(?:pull|tag|compose) /m)
})

test('only the labels that are needed leave the guest', () => {
  const labels = {
    caddy: 'a.example',
    'caddy.basicauth': 'secret',
    'traefik.http.routers.a.rule': 'Query(`k`,`secret`)',
  }
  const rows = Object.entries(labels).map((label) => JSON.stringify(['label', ...label]))
  write('rows', rows.join('\n'))
  expect(run('app', 'notes').stdout.match(/\["label".*/g)).toEqual([rows[0]])
})

test('a listing names the processes outside Docker’s containers, and finds containerd’s image store', () => {
  const processes = [
    ['dockerd', '/system.slice/docker.service', 900],
    ['node', '/system.slice/docker-4f2a.scope', 900],
    ['redis', '/docker/4f2a', 900],
    ['kworker/0:1', '/', 0],
    ['postgres', '/user.slice/user-1000.slice/user@1000.service/user.slice/docker-77c1.scope', 900],
  ]
  for (const [index, [name, group, pages]] of processes.entries()) {
    write(`proc/${7 + index}/comm`, `${name}\n`)
    write(`proc/${7 + index}/cgroup`, `0::${group}\n`)
    write(`proc/${7 + index}/statm`, `${pages} 0 0\n`)
  }
  write('run/systemd/system/unit')
  write('usr/bin/systemctl', '#!/bin/sh\necho docker.service loaded')
  write('proc/net/tcp', '   0: 00000000:0019 00000000:0000 0A 0\n')
  write('rows', JSON.stringify(['container', '/web', 'notes:1', oldImage, 'running', 0, '', 0, '', 'always', 8]))
  write('data/volumes')
  expect(parseApplicationListing(run('apps').stdout)).not.toHaveProperty('imageStore')

  write('driver', '[[driver-type io.containerd.snapshotter.v1]]')
  write('store/content')
  const layer = `upperdir=${top}/store/io.containerd.snapshotter.v1.overlayfs/snapshots/3/fs`
  write('proc/mounts', `overlay ${top}/data/rootfs/overlayfs/${'c'.repeat(64)} overlay rw,${layer},workdir=/w 0 0\n`)
  expect(parseApplicationListing(run('apps').stdout)).toMatchObject({
    containers: [{ imageBytes: 1.25e9 }],
    dataRoot: { path: `${top}/data` },
    imageStore: { path: `${top}/store`, freeBytes: expect.any(Number) },
    otherServices: ['TCP 25'],
    otherProcesses: ['postgres'],
  })
})

test('a daemon that is stopped is not asked', () => {
  write('proc/7/comm', 'sshd\n')
  expect(parseApplicationListing(run('apps').stdout)).toEqual({ kind: 'failed', reason: 'docker-stopped' })
  expect(read('calls')).toBe('')
})

test('only names and known actions are taken', () => {
  const refused = [
    ['app', '-f'],
    ['app', 'a\nb'],
    ['app-restart', 'notes', 'a b'],
    ['app-start', id, 'notes', 'prune'],
    ['app-state', '../../../../../a', 'up'],
  ]
  expect(refused.map((words) => run(...words).status)).toEqual([2, 2, 2, 2, 2])
})
