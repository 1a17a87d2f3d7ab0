import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { installDebianPackage } from '@steward/testing/apt-get'
import { makeCleanSystem, reportChecks } from './clean-system.ts'
import { copyNodeRuntime, runningNode } from './node-runtime.ts'
import { readRelease } from './release.ts'

/**
 * Builds the Dockerfile with buildah and starts the image. Needs root on Debian, but neither a container engine nor an
 * image registry: a local Debian with Node and npm gets the name of the base image.
 */
const root = join(import.meta.dirname, '../..')
const port = '18474'
const baseName = /^FROM (\S+)/m.exec(readFileSync(join(root, 'Dockerfile'), 'utf8'))?.[1] ?? ''
const certificates = '/etc/ssl/certs/ca-certificates.crt'

if (spawnSync('buildah', ['--version']).error) installDebianPackage('buildah')
const system = makeCleanSystem()
const storage = mkdtempSync(join(tmpdir(), 'steward-image-'))
const options = ['--root', join(storage, 'root'), '--runroot', join(storage, 'run'), '--storage-driver', 'vfs']
const buildah = (...args: string[]) =>
  execFileSync('buildah', [...options, ...args], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim()

try {
  await makeBase()
  const build = ['build', '--isolation', 'chroot', '--format', 'docker', '--pull-never', '--tag', 'steward', root]
  const { status } = spawnSync('buildah', [...options, ...build], { stdio: 'inherit' })
  reportChecks('image built', { 'buildah succeeds': status === 0 })
  if (status === 0) await checkImage()
} finally {
  system.remove()
  rmSync(storage, { recursive: true, force: true })
}

/** Builds a base image with what the Dockerfile needs from Node's image: node, npx and the user `node`. */
async function makeBase() {
  const npx = realpathSync(execFileSync('sh', ['-c', 'command -v npx'], { encoding: 'utf8' }).trim())
  copyNodeRuntime(runningNode, system.at('usr/local/bin'))
  cpSync(join(dirname(npx), '..'), system.at('usr/local/lib/node_modules/npm'), { recursive: true, dereference: true })
  symlinkSync('../lib/node_modules/npm/bin/npx-cli.js', system.at('usr/local/bin/npx'))
  await system.run('useradd', '--uid', '1000', '--create-home', 'node')
  // The build reaches npm's registry as this computer does, also behind a proxy with its own certificate.
  mkdirSync(dirname(system.at(certificates)), { recursive: true })
  if (existsSync(certificates)) cpSync(certificates, system.at(certificates), { dereference: true })
  const container = buildah('from', 'scratch')
  buildah('add', '--quiet', container, system.folder, '/')
  const env = ['PATH=/usr/local/bin:/usr/sbin:/usr/bin', `NODE_EXTRA_CA_CERTS=${certificates}`]
  buildah('config', ...env.flatMap((line) => ['--env', line]), container)
  buildah('commit', '--quiet', '--rm', container, `docker.io/library/${baseName}`)
}

async function checkImage() {
  const container = buildah('from', '--pull-never', 'steward')
  const run = [...options, 'run', '--isolation', 'chroot', '--env', `STEWARD_PORT=${port}`]
  const inside = (...command: string[]) =>
    spawnSync('buildah', [...run, container, '--', ...command], { encoding: 'utf8' })
  const { Docker }: { Docker: { config: { Cmd: string[]; Healthcheck: { Test: string[] } } } } = JSON.parse(
    buildah('inspect', '--type', 'image', 'steward'),
  )
  const isHealthy = () => inside(...Docker.config.Healthcheck.Test.slice(1)).status === 0
  const wasHealthy = isHealthy()
  const server = spawn('buildah', [...run, '--env', 'STEWARD_HOST=127.0.0.1', container, '--', ...Docker.config.Cmd])
  const ended = new Promise((done) => server.once('exit', done))
  let output = ''
  server.stderr.on('data', (part: Buffer) => (output += part.toString()))
  const greeted = new Promise((done) =>
    server.stdout.on('data', (part: Buffer) => {
      output += part.toString()
      if (output.includes('enter this code')) done(null)
    }),
  )
  await Promise.race([greeted, ended])
  reportChecks('image started', {
    'it prints the code for the first start': output.includes('enter this code'),
    'the health check fails before the start and passes after it': !wasHealthy && isHealthy(),
    'it runs as the user node': inside('id', '-un').stdout === 'node\n',
    'it has this version': inside('steward', 'version').stdout === `${readRelease().version}\n`,
  })
  if (process.exitCode) console.log(output)
  server.kill('SIGTERM')
  await ended
}
