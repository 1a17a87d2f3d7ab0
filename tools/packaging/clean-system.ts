import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { installDebianPackage } from '@steward/testing/apt-get'

/**
 * A minimal Debian in a directory, with nothing from the host in it. It shares the host's network, and does not run
 * systemd.
 */
export type CleanSystem = {
  folder: string
  at: (path: string) => string
  run: (...command: string[]) => Promise<string>
  remove: () => void
}

export function makeCleanSystem(): CleanSystem {
  if (process.getuid?.() !== 0) {
    console.error('Only root can create a clean system.')
    process.exit(1)
  }
  if (spawnSync('mmdebstrap', ['--version']).status !== 0) installDebianPackage('mmdebstrap')
  const folder = mkdtempSync(join(tmpdir(), 'steward-system-'))
  const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C.UTF-8' }
  const remove = () => rmSync(folder, { recursive: true, force: true })
  try {
    execFileSync('mmdebstrap', ['--variant=minbase', '--quiet', 'trixie', folder], { stdio: 'inherit' })
  } catch (error) {
    remove()
    throw error
  }
  return {
    folder,
    at: (path) => join(folder, path),
    run: async (...command) => (await promisify(execFile)('/usr/sbin/chroot', [folder, ...command], { env })).stdout,
    remove,
  }
}

/** Prints the results of a group of checks. If one fails, the program continues, but exits with an error. */
export function reportChecks(what: string, checks: Readonly<Record<string, boolean>>): void {
  const failed = Object.entries(checks).flatMap(([name, isSo]) => (isSo ? [] : [`\n       not so: ${name}`]))
  console.log(`${failed.length === 0 ? 'ok    ' : 'FAILED'} ${what}${failed.join('')}`)
  if (failed.length > 0) process.exitCode = 1
}

/** Writes the same package with a later version in its control file. */
export function makeNewerPackage(file: string, to: string): void {
  const folder = mkdtempSync(join(tmpdir(), 'steward-newer-'))
  execFileSync('dpkg-deb', ['--raw-extract', file, folder])
  execFileSync('sed', ['-i', 's/^Version: .*/&.1/', join(folder, 'DEBIAN/control')])
  execFileSync('dpkg-deb', ['--root-owner-group', '-Znone', '--build', folder, to], { stdio: 'ignore' })
  rmSync(folder, { recursive: true, force: true })
}
