import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, globSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { installDebianPackage } from '@steward/testing/apt-get'

/**
 * Builds dist/apt from the Debian packages in dist/: an apt repository for any web server, signed with your key. Usage:
 * `npx -y pnpm@12 package:apt KEY`
 */
type Options = { key: string; from: string; to: string }

const about = ['Origin=Steward', 'Label=Steward', 'Suite=stable', 'Description=Packages of Steward']

export function buildAptRepository({ key, from, to }: Options): void {
  // Names such as steward.deb are only links to one of these versioned files.
  const packages = globSync('steward_*.deb', { cwd: from })
  if (packages.length === 0) fail(`There is no package in ${from}. Make one first: npx -y pnpm@12 package`)
  const publicKey = spawnSync('gpg', ['--armor', '--export', key], { encoding: 'utf8' })
  if (publicKey.error) fail('This needs gpg. On Debian: sudo apt install gnupg')
  if (spawnSync('gpg', ['--list-secret-keys', '--', key]).status !== 0)
    fail(`gpg has no secret key "${key}". Make one: gpg --quick-generate-key "${key}" ed25519 sign never`)
  if (spawnSync('apt-ftparchive', ['--version']).error) installDebianPackage('apt-utils')
  if (spawnSync('apt-ftparchive', ['--version']).error)
    fail('This needs apt-ftparchive. On Debian: sudo apt install apt-utils')

  // A web server may be serving the directory, so it is only replaced once the new one is complete.
  const work = `${to}.new`
  rmSync(work, { recursive: true, force: true })
  mkdirSync(work, { recursive: true })
  for (const name of packages) copyFileSync(join(from, name), join(work, name))
  const list = (...args: string[]) => execFileSync('apt-ftparchive', args, { cwd: work, encoding: 'utf8' })
  writeFileSync(join(work, 'Packages'), list('packages', '.'))
  const options = about.flatMap((line) => ['-o', `APT::FTPArchive::Release::${line}`])
  writeFileSync(join(work, 'Release'), list(...options, 'release', '.'))
  const sign = (...args: string[]) =>
    execFileSync('gpg', ['--yes', '--local-user', key, '--digest-algo', 'SHA512', ...args, 'Release'], {
      cwd: work,
      stdio: 'inherit',
    })
  sign('--output', 'InRelease', '--clear-sign')
  sign('--output', 'Release.gpg', '--armor', '--detach-sign')
  writeFileSync(join(work, 'steward.asc'), publicKey.stdout)
  rmSync(to, { recursive: true, force: true })
  renameSync(work, to)
}

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

if (import.meta.main) {
  const [, , key] = process.argv
  if (key === undefined || key.startsWith('-'))
    fail(
      `Name the key that signs, by its address or fingerprint: npx -y pnpm@12 package:apt you@example.org
Make one with: gpg --quick-generate-key you@example.org ed25519 sign never`,
    )
  const dist = resolve(import.meta.dirname, '../dist')
  buildAptRepository({ key, from: dist, to: join(dist, 'apt') })
  console.log(join(dist, 'apt'))
}
