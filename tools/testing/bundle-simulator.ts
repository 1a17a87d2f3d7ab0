import { join } from 'node:path'
import { build } from 'vite'
import { rebuildIfChanged } from '../packaging/source-digest.ts'

const root = join(import.meta.dirname, '../../packages/pve-simulator')
const outDir = join(root, 'dist')

/** Bundles the simulator for tests if its sources have changed, and returns the script. */
export async function bundleSimulator(): Promise<string> {
  const { NODE_ENV: mode = 'test' } = process.env
  const sources = ['packages/pve-simulator', 'pnpm-lock.yaml', 'tools/testing/bundle-simulator.ts']
  await rebuildIfChanged(outDir, sources, async () => {
    await build({
      configFile: false,
      root,
      logLevel: 'warn',
      define: { __dirname: 'import.meta.dirname' },
      ssr: { noExternal: true, external: ['cpu-features'] },
      build: {
        ssr: true,
        outDir,
        target: 'node26',
        rolldownOptions: {
          input: [join(root, 'src/main.ts'), join(root, 'src/shell/stand-in.ts')],
          external: [/\.node$/],
          output: { chunkFileNames: '[name]-[hash].js' },
        },
      },
    })
  })
  // A build sets it to `production`.
  process.env['NODE_ENV'] = mode
  return join(outDir, 'main.js')
}
