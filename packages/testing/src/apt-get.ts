import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

/** Installs a Debian package, on Debian and as root only. Prints each command before it runs. */
export function installDebianPackage(name: string): void {
  const isDebian = existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
  if (!isDebian || process.getuid?.() !== 0) return
  const install = ['install', '-y', '--no-install-recommends', name]
  // A new container has no package lists, so it knows no packages.
  if (!run(install) && run(['update'])) run(install)
}

function run(args: readonly string[]): boolean {
  console.log(`$ apt-get ${args.join(' ')}`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  return spawnSync('apt-get', args, { stdio: 'inherit', env }).status === 0
}
