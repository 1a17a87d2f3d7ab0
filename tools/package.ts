import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { gzipSync } from 'node:zlib'
import { writeChecksums } from './packaging/checksums.ts'
import { normalizeModes } from './packaging/file-modes.ts'
import { runningNode } from './packaging/node-runtime.ts'
import { readNodeScript } from './packaging/node-scripts.ts'
import { fetchOfficialNode } from './packaging/official-node.ts'
import { readRelease } from './packaging/release.ts'
import { writeProgramDirectory } from './program-folder.ts'

/**
 * Builds the Debian package and the archive in dist/, each with everything in it, including Node, and their checksums. The
 * version ends with the stamp of the build, so that a later one is an upgrade. Node is the one that builds
 * Steward; with `--official-node`, as in releases, its version is downloaded from the Node project or from `NODEJS_ORG_MIRROR`.
 */
const root = join(import.meta.dirname, '..')
const architectures: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' }
const architecture = architectures[process.arch]
if (process.platform !== 'linux' || !architecture) {
  console.error('The packages can only be built on Linux, x64 or arm64.')
  process.exit(1)
}

const { values } = parseArgs({ options: { 'official-node': { type: 'boolean' } } })
const { version: release, stamp, epoch, repository } = readRelease()
const version = `${release}+${stamp}`
const env = { ...process.env, SOURCE_DATE_EPOCH: String(epoch) }
/** Debian requires an email address. The project has none, and `.invalid` says so. */
const maintainer = 'Steward maintainers <maintainers@steward.invalid>'

const work = mkdtempSync(join(tmpdir(), 'steward-package-'))
const folder = join(work, 'package')
try {
  const app = join(folder, 'usr/lib/steward')
  writeProgramDirectory(app, { node: await findNode() })
  const files = [makeArchive(app), makePackage()]
  writeChecksums(join(root, 'dist'))
  // The newest files also get a fixed name that commands can rely on. Earlier files are kept for downgrades.
  for (const file of files) nameNewest(file, file.endsWith('.deb') ? 'steward.deb' : 'steward.tar.gz')
  for (const file of files) console.log(file)
} finally {
  rmSync(work, { recursive: true, force: true })
}

async function findNode(): Promise<string> {
  if (!values['official-node']) return runningNode
  const to = join(work, 'node')
  const mirror = process.env['NODEJS_ORG_MIRROR']
  await fetchOfficialNode({ version: process.versions.node, architecture: process.arch, to, mirror })
  return to
}

function nameNewest(file: string, name: string) {
  const link = join(root, 'dist', name)
  rmSync(link, { force: true })
  symlinkSync(basename(file), link)
}

/** Builds the archive reproducibly: the same commit always gives the same files. */
function makeArchive(app: string): string {
  const file = join(root, `dist/steward-${version}-linux-${process.arch}.tar.gz`)
  const same = ['--owner=0', '--group=0', '--numeric-owner', '--sort=name', `--mtime=@${epoch}`]
  execFileSync('tar', ['-czf', file, ...same, '-C', dirname(app), 'steward'], { env })
  return file
}

function makePackage(): string {
  const write = (content: Buffer, to: string, mode = 0o644) => {
    const path = join(folder, to)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, content)
    chmodSync(path, mode)
  }
  const put = (from: string, to: string, mode?: number) => write(readFileSync(join(root, from)), to, mode)
  const compress = (content: Buffer | string, to: string) => write(gzipSync(content, { level: 9 }), `${to}.gz`)
  compress(changelog(), 'usr/share/doc/steward/changelog')
  compress(readFileSync(join(root, 'tools/debian/steward.1')), 'usr/share/man/man1/steward.1')
  put('tools/debian/lintian-overrides', 'usr/share/lintian/overrides/steward')
  // install.sh and update.sh copy this script to the node.
  const script = readNodeScript('update.sh', { version: release, stamp, repository })
  write(Buffer.from(script), 'usr/share/steward/update.sh', 0o755)
  put('tools/debian/steward', 'usr/bin/steward', 0o755)
  put('tools/debian/steward.service', 'usr/lib/systemd/system/steward.service')
  put('tools/debian/default', 'etc/default/steward')
  put('LICENSE', 'usr/share/doc/steward/copyright')
  for (const name of ['install.md', 'running.md', 'backup.md']) put(`docs/${name}`, `usr/share/doc/steward/${name}`)
  for (const script of ['postinst', 'prerm', 'postrm']) put(`tools/debian/${script}`, `DEBIAN/${script}`, 0o755)
  writeFileSync(join(folder, 'DEBIAN/conffiles'), '/etc/default/steward\n')
  writeFileSync(join(folder, 'DEBIAN/control'), control(sizeOf(folder)))
  normalizeModes(folder)
  const file = join(root, `dist/steward_${version}_${architecture}.deb`)
  const options = ['--root-owner-group', '-Zxz', '-z1', '--build', folder, file]
  execFileSync('dpkg-deb', options, { stdio: ['ignore', 'ignore', 'inherit'], env })
  return file
}

function sizeOf(path: string): number {
  return Number(execFileSync('du', ['-sk', path], { encoding: 'utf8' }).split('\t')[0])
}

/** Renders the changelog that Debian requires. */
function changelog(): string {
  return `steward (${version}) stable; urgency=medium

  * The page "About Steward" lists what is new.

 -- ${maintainer}  ${new Date(epoch * 1000).toUTCString().replace('GMT', '+0000')}
`
}

function control(kibibytes: number): string {
  return `Package: steward
Version: ${version}
Architecture: ${architecture}
Maintainer: ${maintainer}
${repository === null ? '' : `Homepage: ${repository}\n`}Installed-Size: ${kibibytes}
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
