import { availableParallelism } from 'node:os'
import { basename, join } from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

const packages = [
  'contracts',
  'images',
  'messages',
  'diagnostics',
  'pve-client',
  'pve-format',
  'pve-simulator',
  'runbooks',
  'cluster-state',
]

/** What an attacker would try has a command of its own, `attack`; all else is `unit`. */
const attacks = '**/*.attack.test.ts'
/** Replaces a module for all who import it. */
const isolated = '**/*.isolated.test.ts'

/** The longest begin first, or the whole waits for one of them at its end. */
const longest =
  /\/(harness|golden|conformance|kill|exports|exports-declarative|install|repairs|outages|promises|batch)\.test\.ts$/
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const sorted = await super.sort(files)
    return sorted.toSorted((a, b) => Number(longest.test(b.moduleId)) - Number(longest.test(a.moduleId)))
  }
}

/**
 * Each project transforms its imports and starts its workers itself, so folders share one. The server and the simulator
 * cannot: their two versions of the X.509 library fail in one process.
 */
const groups = {
  server: ['apps/bff', 'apps/cli'],
  packages: packages.map((name) => `packages/${name}`),
  tools: ['tools'],
  web: ['apps/web'],
}
/** `--project` takes the name of a folder. */
const projects = process.argv.some((arg) => arg.startsWith('--project'))
  ? Object.values(groups).flatMap((folders) => folders.map((folder) => ({ name: basename(folder), folders: [folder] })))
  : Object.entries(groups).map(([name, folders]) => ({ name, folders }))

export default defineConfig(({ mode }) => ({
  test: {
    environment: 'node',
    setupFiles: [join(import.meta.dirname, 'tools/testing/record-cost.ts')],
    sequence: { sequencer: LongestFirst },
    // Most tests wait for a simulated cluster, not for the processor.
    maxWorkers: Math.max(4, availableParallelism()),
    maxConcurrency: 8,
    // No test measures time; this only ends one that hangs.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 60_000, interval: 20 } },
    // A process of its own for each file would take longer to start than most of them to run.
    isolate: false,
    projects: [
      ...projects.map(({ name, folders }) => ({
        extends: true as const,
        test: {
          name,
          ...(name === 'web'
            ? { setupFiles: ['apps/web/src/testing/setup.ts'] }
            : // Node's own loader runs TypeScript and caches the result, but knows neither JSX nor `vi.mock`.
              { experimental: { viteModuleRunner: false, nodeLoader: false } }),
          include: folders.map((folder) => `${folder}/${mode === 'attack' ? attacks : '**/*.test.{ts,tsx}'}`),
          exclude: [...configDefaults.exclude, isolated, ...(mode === 'attack' ? [] : [attacks])],
        },
      })),
      {
        extends: true,
        test: { name: 'bff-isolated', root: 'apps/bff', isolate: true, include: mode === 'attack' ? [] : [isolated] },
      },
    ],
  },
}))
