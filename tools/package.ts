import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { writeProgram } from './program-folder.ts'
import { readRelease } from './release.ts'

/**
 * Builds the Debian package and the archive in dist/, each with everything in it, including Node, and their checksums. The
 * version ends with the time of the commit, so that a later one is an upgrade.
 */
const root = join(import.meta.dirname, '..')
const architectures: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' }
const architecture = architectures[process.arch]
if (process.platform !== 'linux' || !architecture) {
  console.error('The packages are made on Linux, x64 or arm64.')
  process.exit(1)
}

const { version: release, stamp, epoch } = readRelease()
const version = `${release}+${stamp}`
const env = { ...process.env, SOURCE_DATE_EPOCH: epoch }

const folder = mkdtempSync(join(tmpdir(), 'steward-package-'))
try {
  const app = join(folder, 'usr/lib/steward')
  writeProgram(app, { withNode: true })
  const files = [makeArchive(app), makePackage()]
  const sums = files.map(
    (file) => `${createHash('sha256').update(readFileSync(file)).digest('hex')}  ${basename(file)}\n`,
  )
  writeFileSync(join(root, 'dist/SHA256SUMS'), sums.join(''))
  // The newest ones also have a name that a command can tell in advance; earlier ones stay, as the way back.
  for (const file of files) nameNewest(file, file.endsWith('.deb') ? 'steward.deb' : 'steward.tar.gz')
  for (const file of files) console.log(file)
} finally {
  rmSync(folder, { recursive: true, force: true })
}

function nameNewest(file: string, name: string) {
  const link = join(root, 'dist', name)
  rmSync(link, { force: true })
  symlinkSync(basename(file), link)
}

/** The same commit always gives the same files. */
function makeArchive(app: string): string {
  const file = join(root, `dist/steward-${version}-linux-${process.arch}.tar.gz`)
  const same = ['--owner=0', '--group=0', '--numeric-owner', '--sort=name', `--mtime=@${epoch}`]
  execFileSync('tar', ['-czf', file, ...same, '-C', dirname(app), 'steward'], { env })
  return file
}

function makePackage(): string {
  const put = (from: string, to: string, mode = 0o644) => {
    const path = join(folder, to)
    mkdirSync(dirname(path), { recursive: true })
    cpSync(join(root, from), path)
    chmodSync(path, mode)
  }
  put('tools/debian/steward', 'usr/bin/steward', 0o755)
  put('tools/debian/steward.service', 'usr/lib/systemd/system/steward.service')
  put('tools/debian/default', 'etc/default/steward')
  put('LICENSE', 'usr/share/doc/steward/copyright')
  for (const name of ['install.md', 'running.md', 'backup.md']) put(`docs/${name}`, `usr/share/doc/steward/${name}`)
  for (const script of ['postinst', 'prerm', 'postrm']) put(`tools/debian/${script}`, `DEBIAN/${script}`, 0o755)
  writeFileSync(join(folder, 'DEBIAN/conffiles'), '/etc/default/steward\n')
  writeFileSync(join(folder, 'DEBIAN/control'), control(sizeOf(folder)))
  const file = join(root, `dist/steward_${version}_${architecture}.deb`)
  const options = ['--root-owner-group', '-Zxz', '-z1', '--build', folder, file]
  execFileSync('dpkg-deb', options, { stdio: ['ignore', 'ignore', 'inherit'], env })
  return file
}

function sizeOf(path: string): number {
  return Number(execFileSync('du', ['-sk', path], { encoding: 'utf8' }).split('\t')[0])
}

function control(kibibytes: number): string {
  return `Package: steward
Version: ${version}
Architecture: ${architecture}
Maintainer: Steward <steward@localhost>
Installed-Size: ${kibibytes}
Depends: libc6 (>= 2.34), libstdc++6 (>= 11), passwd, init-system-helpers (>= 1.54)
Recommends: ca-certificates, openssh-client
Section: admin
Priority: optional
Description: dashboard that looks after Proxmox VE clusters
 Says whether everything is all right, why something is stuck, what is safe
 to do about it, and does it step by step with proof. Runs as a service of its
 own and needs no agent on the nodes.
`
}
