import { availableParallelism } from 'node:os'
import { basename, join } from 'node:path'
import { configDefaults, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { testV8Flags } from './packages/testing/src/v8-flags.ts'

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
  'verdicts',
  'causes',
]

const tests = '**/*.test.{ts,tsx}'
const attacks = '**/*.attack.test.ts'
const slow = '**/*.slow{,.attack,.isolated}.test.{ts,tsx}'
/** The tiers `fast` and `slow` divide all tests between them, and so do the commands `attack` and `unit`. */
function filesOf(mode: string): { include: string; exclude: string[] } {
  if (mode === 'fast') return { include: tests, exclude: [slow] }
  if (mode === 'slow') return { include: slow, exclude: [] }
  return mode === 'attack' ? { include: attacks, exclude: [] } : { include: tests, exclude: [attacks] }
}
/** Replaces a module for all who import it. */
const isolated = '**/*.isolated.test.ts'

const withDom = '**/*.test.tsx'
const webOptions = {
  // Vite would transform the packages for each environment.
  server: { deps: { external: [/\/packages\/[^/]+\/src\/[^?]+$/] } },
  fsModuleCache: true,
}

/** The longest begin first, or the whole waits for one of them at its end. */
const longest =
  /\/(harness-groups\/\w+|golden|conformance|kill|exports|exports-declarative|install|repairs|outages|promises|batch)(\.slow)?\.test\.ts$/
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const sorted = await super.sort(files)
    // A worker ends when the next file is another project's. The server's cost most to replace, so its files stay together.
    const rank = ({ project, moduleId }: TestSpecification) =>
      (project.name === 'server' ? 2 : 0) + (longest.test(moduleId) ? 0 : 1)
    return sorted.toSorted((a, b) => rank(a) - rank(b))
  }
}

/**
 * Each project starts its own workers, so folders share one. The server and the simulator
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
    // Each worker has to load and warm up the server and its simulators. A spare one only pays for the slow tests,
    // which often wait for other programs.
    maxWorkers: Math.max(mode === 'fast' ? 2 : 3, availableParallelism()),
    execArgv: [...testV8Flags],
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
            ? webOptions
            : // Node's own loader runs TypeScript and caches the result, but knows no JSX. Without `nodeLoader`, it is faster, and knows no `vi.mock`.
              {
                setupFiles: ['tools/testing/resolve-sources.ts', 'tools/testing/record-checks.ts'],
                experimental: { viteModuleRunner: false, nodeLoader: false },
              }),
          include: folders.map((folder) => `${folder}/${filesOf(mode).include}`),
          exclude: [...configDefaults.exclude, isolated, withDom, ...filesOf(mode).exclude],
        },
      })),
      {
        extends: true,
        test: {
          // Each change of the environment would load it, and the app, again.
          name: 'web-dom',
          ...webOptions,
          environment: 'happy-dom',
          setupFiles: ['apps/web/src/testing/setup.ts'],
          include: [`apps/web/${filesOf(mode).include}`],
          exclude: [...configDefaults.exclude, '**/*.ts', ...filesOf(mode).exclude],
        },
      },
      {
        extends: true,
        test: {
          name: 'bff-isolated',
          root: 'apps/bff',
          isolate: true,
          experimental: { viteModuleRunner: false },
          include: mode === 'attack' ? [] : [mode === 'slow' ? '**/*.slow.isolated.test.ts' : isolated],
          exclude: [...configDefaults.exclude, ...filesOf(mode).exclude],
        },
      },
    ],
  },
}))
