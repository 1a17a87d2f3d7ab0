import { copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'vite'
import { asciiCode } from './packaging/ascii-code.ts'
import './build-web.ts'
import { rebuild } from './packaging/made-of.ts'
import { readRelease } from './packaging/release.ts'

/**
 * Makes dist/steward: one folder with everything that runs. All packages are made of it, and `start` and `demo` use it.
 * Only SQLite stays outside, because a part of it is machine code.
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
  'steward.mjs',
  'tsconfig.base.json',
  'tools/packaging/ascii-code.ts',
  'tools/bundle.ts',
  'tools/unused-compiler.cjs',
]
const unused = ['@fastify/ajv-compiler', '@fastify/fast-json-stringify-compiler']

await rebuild(folder, sources, async (digest) => {
  rmSync(folder, { recursive: true, force: true })
  await bundle(join(folder, 'lib'), { hash: digest.slice(0, 12) })
  for (const [from, to] of [
    ['steward.mjs', 'steward.mjs'],
    ['apps/web/dist/web.db', 'lib/web.db'],
    ['apps/web/dist/licences.md', 'lib/licences-web.md'],
    ['apps/bff/src/changes/channel/steward-dispatch.sh', 'lib/steward-dispatch.sh'],
    ['tools/health-check.mjs', 'health-check.mjs'],
  ] as const)
    copyFileSync(join(root, from), join(folder, to))
  const { version, dependencies }: Record<string, unknown> = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const manifest = { name: 'steward', version, type: 'module', license: 'MIT', bin: 'steward.mjs', dependencies }
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  // `npm pack` now makes a package of the bundle, and without one of the sources.
  writeFileSync(join(root, '.npmignore'), '/*\n!/dist/\n/dist/*\n!/dist/steward/\n.made-of\n')
  writeRelease()
})
writeRelease()

/** A commit that changes no code needs no new bundle, but has another stamp. */
function writeRelease() {
  const { stamp, epoch, repository } = readRelease()
  const file = join(folder, 'lib/release.json')
  const text = JSON.stringify({ stamp, committedAt: epoch, repository })
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return
  // A server may be starting from this folder, and must not read half a file.
  const unfinished = join(root, `dist/release-${process.pid}.json`)
  writeFileSync(unfinished, text)
  renameSync(unfinished, file)
}

async function bundle(outDir: string, identity: { hash: string }) {
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    // Modules in the older format ask for it.
    define: { __dirname: 'import.meta.dirname', STEWARD_BUILD: JSON.stringify(identity) },
    // `cpu-features` only lets SSH choose a faster cipher, and is part of no installation.
    plugins: [{ name: 'ascii', renderChunk: (code) => ({ code: asciiCode(code), map: null }) }],
    resolve: {
      alias: Object.fromEntries(unused.map((name) => [name, join(import.meta.dirname, 'unused-compiler.cjs')])),
    },
    ssr: { noExternal: true, external: ['better-sqlite3', 'cpu-features'] },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      copyPublicDir: false,
      target: 'node24',
      license: { fileName: 'licences.md' },
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(programs).map(([name, file]) => [name, join(root, file)])),
        external: [/\.node$/],
        output: {
          entryFileNames: '[name].js',
          chunkFileNames: '[name]-[hash].js',
          // Code keeps its lines and names, because Node prints them with an error.
          minify: false,
          comments: false,
        },
      },
    },
  })
}
