import { execFileSync } from 'node:child_process'
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { releaseNotes } from '../../apps/web/src/pages/about/release-notes.ts'
import { writeReleaseFiles } from '../release-files.ts'
import { sha256 } from './checksums.ts'
import { normalizeModes } from './file-modes.ts'
import { fetchOfficialNode } from './official-node.ts'
import { readRelease } from './release.ts'

const root = join(import.meta.dirname, '../..')
let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'steward-release-'))
})
afterEach(() => {
  vi.unstubAllGlobals()
  rmSync(folder, { recursive: true, force: true })
})

function write(name: string, text: string, mode = 0o644) {
  mkdirSync(dirname(join(folder, name)), { recursive: true, mode: 0o700 })
  writeFileSync(join(folder, name), text, { mode })
}

function writeSources(manifest: object = {}) {
  for (const name of ['apps/a', 'packages/a', 'tools/a', 'deploy/a', 'pnpm-lock.yaml', 'steward.mjs']) write(name, '')
  write('package.json', JSON.stringify({ version: '0.2.0', optionalDependencies: {}, ...manifest }))
}

function commit() {
  const env = { PATH: process.env['PATH'], GIT_COMMITTER_DATE: '2026-01-02T05:04:05+02:00' }
  const script = 'git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a --allow-empty'
  execFileSync('sh', ['-c', script], { cwd: folder, env, stdio: 'pipe' })
}

test('only the root manifest has a version, and "What is new" begins with it', () => {
  const manifests = globSync(['package.json', '{apps,packages}/*/package.json', '{bench,e2e,tools}/package.json'], {
    cwd: root,
  })
  const versions = manifests.flatMap((file) => JSON.parse(readFileSync(join(root, file), 'utf8')).version ?? [])
  expect(versions).toEqual([releaseNotes[0].version])
})

test('commits of the same second have stamps in their order, in UTC', () => {
  writeSources()
  commit()
  expect(readRelease(folder).stamp).toMatch(/^20260102030405\.1\.g[0-9a-f]{8}$/)
  commit()
  expect(readRelease(folder).stamp).toMatch(/^20260102030405\.2\.g[0-9a-f]{8}$/)
})

test.each([true, false])('changed sources get another stamp (in a clone: %s)', (isClone) => {
  writeSources()
  if (isClone) commit()
  const stamps = ['', 'one', 'two'].map((text) => {
    write('apps/a', text)
    return readRelease(folder).stamp
  })
  expect(new Set(stamps).size).toBe(3)
})

test('the repository is the one in package.json, else the one on GitHub that builds, else unknown', () => {
  const github = { GITHUB_SERVER_URL: 'https://git.example', GITHUB_REPOSITORY: 'fork/steward' }
  writeSources()
  expect(readRelease(folder, {}).repository).toBeNull()
  expect(readRelease(folder, github).repository).toBe('https://git.example/fork/steward')
  writeSources({ repository: 'git+https://git.example/owner/steward.git' })
  expect(readRelease(folder, github).repository).toBe('https://git.example/owner/steward')
})

test('a published install.sh names its template, and is listed with the packages', () => {
  write('steward_0.2.0+1_amd64.deb', 'package')
  const release = { version: '0.2.0', stamp: '1', epoch: 0, image: null }
  const downloads = 'https://git.example/a/b/releases/download/v0.2.0'
  const notes = writeReleaseFiles(folder, { ...release, repository: 'https://git.example/a/b' })
  const script = readFileSync(join(folder, 'install.sh'))
  expect(script.toString()).toContain(`\nrelease='${downloads}/steward-lxc_0.2.0%2B1'\n`)
  expect(readFileSync(join(folder, 'SHA256SUMS'), 'utf8').split('\n')).toEqual(
    expect.arrayContaining([`${sha256(script)}  install.sh`, expect.stringContaining('  steward_0.2.0+1_amd64.deb')]),
  )
  expect(notes).toMatch(/back itself up[^]*自动备份[^]*latest\/download\/install\.sh/)

  expect(writeReleaseFiles(folder, { ...release, repository: null })).not.toContain('install.sh')
  expect(readFileSync(join(folder, 'install.sh'), 'utf8')).toContain('\nrelease=\n')
})

test('the published compose file pulls the image, and otherwise equals the one in the sources', () => {
  writeSources()
  const github = { GITHUB_SERVER_URL: 'https://git.example', GITHUB_REPOSITORY: 'Owner/Steward' }
  const notes = writeReleaseFiles(folder, readRelease(folder, github))
  const [own, published] = [root, folder].map((place) => parse(readFileSync(join(place, 'docker-compose.yml'), 'utf8')))
  const pulled = { build: undefined, image: '${STEWARD_IMAGE:-ghcr.io/owner/steward:latest}' }
  for (const service of Object.values<object>(own.services)) Object.assign(service, pulled)
  expect(published).toEqual(own)

  const named = notes.match(/(?<=latest\/download\/)\S+/g)?.toSorted()
  expect(named).toEqual(['docker-compose.yml', 'install.sh', 'update.sh'])
  expect(readFileSync(join(folder, 'SHA256SUMS'), 'utf8').match(/\S+$/gm)).toEqual(named)
})

test('the official Node is unpacked only if it has the published checksum', async () => {
  const name = 'node-v24.0.0-linux-x64'
  for (const file of ['bin/node', 'LICENSE']) write(`${name}/${file}`, file)
  const archive = execFileSync('tar', ['-czf', '-', name], { cwd: folder })
  let listed = '0'.repeat(64)
  vi.stubGlobal(
    'fetch',
    async (url: string) => new Response(url.endsWith('.txt') ? `${listed}  ${name}.tar.gz\n` : archive),
  )
  const wanted = { version: '24.0.0', architecture: 'x64', to: join(folder, 'node') }
  await expect(fetchOfficialNode(wanted)).rejects.toThrow(`not ${listed}`)
  expect(statSync(wanted.to, { throwIfNoEntry: false })).toBeUndefined()
  listed = sha256(archive)
  await fetchOfficialNode(wanted)
  expect(readFileSync(join(wanted.to, 'bin/node'), 'utf8')).toBe('bin/node')
})

test('files from a checkout with a strict umask become readable for all users', () => {
  write('lib/data', '', 0o600)
  write('program', '', 0o700)
  normalizeModes(folder)
  const modes = ['.', 'lib', 'lib/data', 'program'].map((name) => statSync(join(folder, name)).mode & 0o777)
  expect(modes).toEqual([0o755, 0o755, 0o644, 0o755])
})
