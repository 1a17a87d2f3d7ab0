import { execFileSync } from 'node:child_process'
import { globSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { copyNodeRuntime, runningNode } from './node-runtime.ts'

const root = join(import.meta.dirname, '../..')
/** The release of GCC for each version of its C++ library. */
const releases: Readonly<Record<string, string>> = { '29': '11', '30': '12', '31': '13', '33': '14', '34': '15' }

test('the package asks for the libraries that its SQLite was built with', () => {
  const [file = ''] = globSync('apps/bff/node_modules/better-sqlite3/prebuilds/linux-x64.node', { cwd: root })
  const symbols = readFileSync(join(root, file), 'latin1')
  const newest = (pattern: RegExp) => Math.max(...[...symbols.matchAll(pattern)].map(([, minor]) => Number(minor)))
  const control = readFileSync(join(root, 'tools/package.ts'), 'utf8')
  expect(control).toContain(`libc6 (>= 2.${newest(/GLIBC_2\.(\d+)/g)})`)
  expect(control).toContain(`libstdc++6 (>= ${releases[newest(/GLIBCXX_3\.4\.(\d+)/g)]})`)
})

test('the included Node takes only the C and C++ libraries from the system', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'steward-runtime-'))
  copyNodeRuntime(runningNode, folder.path)
  const script = 'process.report.getReport().sharedObjects.join("\\n")'
  const loaded = execFileSync(join(folder.path, 'node'), ['-p', script], { encoding: 'utf8', env: {} })
  const ofSystem = loaded.split('\n').filter((path) => path.startsWith('/') && !path.startsWith(folder.path))
  const names = ofSystem.map((path) => basename(path).replace(/(-linux|\.so).*/, ''))
  expect(names.toSorted()).toEqual(['ld', 'libc', 'libdl', 'libgcc_s', 'libm', 'libpthread', 'libstdc++'])
})

test('npm can install a clone from its git address', () => {
  const manifest: Record<string, Record<string, string> | undefined> = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  // npm and pnpm know `catalog:` and `workspace:` only inside a workspace.
  const versions = ['dependencies', 'devDependencies', 'optionalDependencies'].flatMap((kind) =>
    Object.values(manifest[kind] ?? {}),
  )
  expect(versions.filter((version) => version.includes(':'))).toEqual([])
  // If any of these scripts exists, npm first runs its own install in the clone, which breaks a global install.
  const scripts = Object.keys(manifest['scripts'] ?? {})
  const harmful = ['preinstall', 'install', 'postinstall', 'build', 'prepack', 'prepare']
  expect(scripts.filter((name) => harmful.includes(name))).toEqual([])
})
