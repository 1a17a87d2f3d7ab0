import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { shellFiles } from '../apps/bff/src/channel/shell-files.ts'
import { escapeNonAscii } from './packaging/escape-non-ascii.ts'
import './build-web.ts'
import { packOnlyBundle } from './packaging/npm-ignore.ts'
import { readRelease } from './packaging/release.ts'
import { rebuildIfChanged } from './packaging/source-digest.ts'
import { buildWithoutWarnings } from './packaging/strict-build.ts'

/**
 * Builds dist/steward, a single directory with everything needed at run time. All packages are built from it, and
 * `start` and `demo` use it. Only SQLite stays outside, because it contains native code.
 */
const root = join(import.meta.dirname, '..')
const folder = join(root, 'dist/steward')

const programs = {
  steward: 'apps/cli/src/steward.ts',
  server: 'apps/bff/src/main.ts',
  simulator: 'packages/pve-simulator/src/main.ts',
  'stand-in': 'packages/pve-simulator/src/shell/stand-in.ts',
  'end-with-parent': 'apps/cli/src/demo/end-with-parent.ts',
}

const sources = [
  'apps',
  'packages',
  'package.json',
  'pnpm-lock.yaml',
  'steward.mjs',
  'tsconfig.base.json',
  'tools/packaging/escape-non-ascii.ts',
  'tools/bundle.ts',
  'tools/unused-compiler.cjs',
]
/** Small modules that several programs share. Each combination of programs would otherwise get a file of its own. */
const chunkGroups = [
  { name: 'pve-format', test: /packages\/pve-format\/src\/(?!api\/)/ },
  { name: 'error-messages', test: /packages\/messages\/src\/(?:en\/|zh-CN\/|plurals|index)/ },
  { name: 'buffers', test: /node_modules\/(?:safer-buffer|safe-buffer|string_decoder)\// },
  {
    name: 'utilities',
    test: /(?:bff|cli|runbooks)\/src\/(?:.*\/)?(?:say|usage|clock|printable-text|catalogues|ssh-failure|allowed-addresses|file-errors|change\/decisions|change\/exit-status)\.ts$/,
  },
  {
    name: 'stored-secrets',
    test: /data\/store\/(?:encrypted-values|lost-secrets|secret-cipher)\.ts$/,
    includeDependenciesRecursively: false,
  },
]
const unused = ['@fastify/ajv-compiler', '@fastify/fast-json-stringify-compiler']

await rebuildIfChanged(folder, sources, async (digest) => {
  rmSync(folder, { recursive: true, force: true })
  await bundle(join(folder, 'lib'), { hash: digest.slice(0, 12) })
  for (const [from, to] of [
    ['steward.mjs', 'steward.mjs'],
    ['apps/web/dist/licences.md', 'lib/licences-web.md'],
    ['tools/health-check.mjs', 'health-check.mjs'],
  ] as const)
    copyFileSync(join(root, from), join(folder, to))
  const { version, dependencies }: Record<string, unknown> = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const manifest = { name: 'steward', version, type: 'module', license: 'MIT', bin: 'steward.mjs', dependencies }
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  packOnlyBundle(root)
  copyWebFiles()
  writeRelease()
})
copyWebFiles()
writeRelease()

/** A build with `--quick` has left out the best compression, which a later one adds without bundling again. */
function copyWebFiles() {
  const content = readFileSync(join(root, 'apps/web/dist/web.db'))
  const file = join(folder, 'lib/web.db')
  if (!existsSync(file) || !readFileSync(file).equals(content)) replaceFile(file, content)
}

/** A server may be starting from this directory, and must not read a half-written file. */
function replaceFile(file: string, content: string | Buffer) {
  const unfinished = join(root, `dist/unfinished-${process.pid}`)
  writeFileSync(unfinished, content)
  renameSync(unfinished, file)
}

/** Writes the release stamp. A commit that changes no code needs no new bundle, but gets a new stamp. */
function writeRelease() {
  const { stamp, epoch, repository, image } = readRelease()
  const file = join(folder, 'lib/release.json')
  const text = JSON.stringify({ stamp, committedAt: epoch, repository, image })
  if (!existsSync(file) || readFileSync(file, 'utf8') !== text) replaceFile(file, text)
}

async function bundle(outDir: string, identity: { hash: string }) {
  await buildWithoutWarnings({
    configFile: false,
    root,
    // CommonJS modules need `__dirname`.
    define: { __dirname: 'import.meta.dirname', STEWARD_BUILD: JSON.stringify(identity) },
    // `cpu-features` only lets SSH choose a faster cipher, and is never installed.
    plugins: [
      { name: 'ascii', renderChunk: (code) => ({ code: escapeNonAscii(code), map: null }) },
      {
        name: 'shell-files',
        load: (id) =>
          id.endsWith('/channel/shell-files.ts') ? `export const shellFiles = ${JSON.stringify(shellFiles)}` : null,
      },
    ],
    resolve: {
      alias: Object.fromEntries(unused.map((name) => [name, join(import.meta.dirname, 'unused-compiler.cjs')])),
    },
    ssr: { noExternal: true, external: ['better-sqlite3', 'cpu-features'] },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      copyPublicDir: false,
      target: 'node26',
      license: { fileName: 'licences.md' },
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(programs).map(([name, file]) => [name, join(root, file)])),
        external: [/\.node$/],
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: '[name]-[hash].js',
          codeSplitting: { groups: chunkGroups },
          // The code is not minified, so that stack traces keep their lines and names.
          minify: false,
          comments: false,
        },
      },
    },
  })
}
