import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { buildAptRepository } from '../apt-folder.ts'
import { makeCleanSystem, makeNewerPackage, reportChecks } from './clean-system.ts'

/**
 * Serves the Debian package from a signed apt repository on loopback. Checks that apt in a clean system installs and
 * upgrades it, and refuses a repository that was altered or signed with another key. Needs root on Debian.
 */
const root = join(import.meta.dirname, '../..')
const built = execFileSync(process.execPath, [join(root, 'tools/package.ts')], { encoding: 'utf8' })
const file = built.trim().split('\n').at(-1) ?? ''
const place = mkdtempSync(join(tmpdir(), 'steward-apt-'))
const from = join(place, 'packages')
const to = join(place, 'apt')
process.env['GNUPGHOME'] = join(place, 'keys')

const server = createServer((request, response) => {
  const name = basename(decodeURIComponent(request.url ?? ''))
  // Serves only the files in the directory, as a plain web server would.
  if (!globSync('*', { cwd: to }).includes(name)) return void response.writeHead(404).end()
  response.end(readFileSync(join(to, name)))
})
const system = makeCleanSystem()
try {
  mkdirSync(from)
  mkdirSync(join(place, 'keys'), { mode: 0o700 })
  for (const key of ['packages@steward.test', 'stranger@steward.test'])
    execFileSync('gpg', [
      '--batch',
      '--quiet',
      '--passphrase',
      '',
      '--quick-generate-key',
      key,
      'ed25519',
      'sign',
      'never',
    ])
  copyFileSync(file, join(from, basename(file)))
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  await check()
} finally {
  server.close()
  execFileSync('gpgconf', ['--kill', 'all'])
  system.remove()
  rmSync(place, { recursive: true, force: true })
}

async function check() {
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('The server has no port.')
  const sign = (key: string) => buildAptRepository({ key, from, to })
  sign('packages@steward.test')
  mkdirSync(system.at('etc/apt/keyrings'), { recursive: true })
  copyFileSync(join(to, 'steward.asc'), system.at('etc/apt/keyrings/steward.asc'))
  const source = `deb [signed-by=/etc/apt/keyrings/steward.asc] http://127.0.0.1:${address.port}/ ./\n`
  writeFileSync(system.at('etc/apt/sources.list'), source)
  await system.run('apt-get', 'update', '--error-on=any')
  await system.run('apt-get', 'install', '--yes', '--no-install-recommends', 'steward')
  const first = await version()
  reportChecks('installed by apt', { 'it is this version': file.includes(`_${first}_`) })

  makeNewerPackage(file, join(from, basename(file).replace(`_${first}_`, `_${first}.1_`)))
  sign('packages@steward.test')
  await system.run('apt-get', 'update', '--error-on=any')
  await system.run('apt-get', 'upgrade', '--yes')
  reportChecks('upgraded by apt', { 'it is the newer version': (await version()) === `${first}.1` })

  appendFileSync(join(to, 'Packages'), '\n')
  const altered = await refusal()
  sign('stranger@steward.test')
  const signedByStranger = await refusal()
  reportChecks('refused by apt', {
    'a list that was altered': altered.includes('Hash Sum mismatch') || altered.includes('unexpected size'),
    'a folder that another key has signed': /signature|NO_PUBKEY|not signed/i.test(signedByStranger),
  })
}

async function version(): Promise<string> {
  return system.run('dpkg-query', '--show', '--showformat=${Version}', 'steward')
}

/** Returns the message with which apt refuses the repository, or an empty string. */
async function refusal(): Promise<string> {
  // Otherwise apt would only check whether the list is newer.
  rmSync(system.at('var/lib/apt/lists'), { recursive: true })
  return system.run('apt-get', 'update', '--error-on=any').then(
    () => '',
    (error: Error) => error.message,
  )
}
