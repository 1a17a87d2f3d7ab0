import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { appendFileSync, copyFileSync, existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { installDebianPackage } from '@steward/testing/apt-get'
import { makeCleanSystem, makeNewerPackage, reportChecks } from './clean-system.ts'

/**
 * Builds the Debian package and tests it in a clean system: install, start with the service's settings, upgrade,
 * remove, purge. Needs root on Debian. systemd does not run there, so systemd-analyze checks the unit.
 */
const root = join(import.meta.dirname, '../..')
const port = '18473'

// The file modes in the package must not depend on the umask.
const umask = process.umask(0o077)
const built = execFileSync(process.execPath, [join(root, 'tools/package.ts')], { encoding: 'utf8' })
process.umask(umask)
const file = built.trim().split('\n').at(-1) ?? ''
const { folder: system, at, run, remove } = makeCleanSystem()

try {
  checkPolicy()
  copyFileSync(file, at('steward.deb'))
  await run('dpkg', '--install', '/steward.deb')
  const data = statSync(at('var/lib/steward'))
  const owner = Number(await run('id', '-u', 'steward'))
  reportChecks('installed', {
    'the data folder is its own': data.uid === owner && (data.mode & 0o777) === 0o700,
    'the program is not': statSync(at('usr/lib/steward/lib')).uid === 0,
    'it starts with the system': existsSync(at('etc/systemd/system/multi-user.target.wants')),
  })
  checkUnit()

  await serve()
  const key = readFileSync(at('var/lib/steward/steward.key'), 'utf8')
  appendFileSync(at('etc/default/steward'), 'STEWARD_LOG_LEVEL=warn\n')

  makeNewerPackage(file, at('newer.deb'))
  await run('dpkg', '--install', '/newer.deb')
  reportChecks('upgraded', {
    'the data stays': readFileSync(at('var/lib/steward/steward.key'), 'utf8') === key,
    'so do settings': readFileSync(at('etc/default/steward'), 'utf8').includes('LOG_LEVEL=warn'),
  })
  await serve()

  await run('dpkg', '--remove', 'steward')
  reportChecks('removed', {
    'the program is gone': !existsSync(at('usr/lib/steward')),
    'the data stays': existsSync(at('var/lib/steward/steward.db')),
    'so do settings': existsSync(at('etc/default/steward')),
  })

  await run('dpkg', '--purge', 'steward')
  reportChecks('purged', {
    'the data is gone': !existsSync(at('var/lib/steward')),
    'so are settings': !existsSync(at('etc/default/steward')),
    'and the user': !readFileSync(at('etc/passwd'), 'utf8').includes('steward'),
  })
} finally {
  remove()
}

/** Runs the unit's command with its user and environment, and checks whether the server answers. */
async function serve() {
  const unit = readFileSync(at('usr/lib/systemd/system/steward.service'), 'utf8')
  const valueOf = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(unit)?.[1] ?? ''
  const settings = readFileSync(at('etc/default/steward'), 'utf8').match(/^\w+=.*$/gm) ?? []
  const environment = [...valueOf('Environment').split(' '), ...settings, `STEWARD_PORT=${port}`]
  const command = `cd ${valueOf('WorkingDirectory')} && exec env -i ${environment.join(' ')} ${valueOf('ExecStart')}`
  const child = spawn('chroot', ['--userspec=steward:steward', system, 'sh', '-c', command])
  let output = ''
  child.stdout.on('data', (part: Buffer) => (output += part.toString()))
  child.stderr.on('data', (part: Buffer) => (output += part.toString()))
  const ended = new Promise((done) => child.once('exit', done))
  const ask = () =>
    spawnSync('chroot', [
      system,
      'env',
      `STEWARD_PORT=${port}`,
      '/usr/lib/steward/node',
      '/usr/lib/steward/health-check.mjs',
    ]).status === 0
  let serves = false
  for (let tries = 0; tries < 30 && !serves && child.exitCode === null; tries += 1) {
    await new Promise((done) => setTimeout(done, 500))
    serves = ask()
  }
  child.kill('SIGTERM')
  await ended
  reportChecks('started', {
    'it serves': serves,
    'it prints the code for the first start': /enter this code/.test(output),
  })
  if (!serves) console.log(output)
}

function checkPolicy() {
  if (spawnSync('lintian', ['--version']).error) installDebianPackage('lintian')
  const { status } = spawnSync('lintian', ['--allow-root', '--fail-on', 'error,warning', file], { stdio: 'inherit' })
  reportChecks('lintian', { 'it finds no errors or warnings': status === 0 })
}

function checkUnit() {
  const path = at('usr/lib/systemd/system/steward.service')
  const { status, stdout, error } = spawnSync('systemd-analyze', ['security', '--offline=true', '--no-pager', path], {
    encoding: 'utf8',
  })
  if (error || status === null) return console.log('       the unit was not checked: there is no systemd-analyze here')
  const exposure = Number(/exposure level[^:]*: ([\d.]+)/.exec(stdout)?.[1] ?? 10)
  return reportChecks(`the unit, exposure ${exposure} of 10`, { 'it is hardened': exposure < 2.5 })
}
