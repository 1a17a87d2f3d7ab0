import { spawn } from 'node:child_process'
import { delimiter, join } from 'node:path'
import { killChildOnExit } from '@steward/testing/end-with-parent'

type Command = readonly [program: string, ...args: string[]]
/** The groups run in order, and the commands of a group at the same time. */
export type Stage = {
  name: string
  groups: readonly (readonly Command[])[]
  needsBrowser?: true
  env?: NodeJS.ProcessEnv
}

const root = join(import.meta.dirname, '../..')
const node = (...args: string[]): Command => [process.execPath, ...args]

export const vitest = (...args: string[]): Command => node('tools/run-tests.ts', ...args)

/** Does nothing if the sources are those of the last build. */
const buildWeb = node('tools/build-web.ts', '--quick')
const playwright = (...args: string[]): Command =>
  node('e2e/node_modules/@playwright/test/cli.js', 'test', '--config', 'e2e', ...args)

/** Builds the web app, checks the build, and runs the journeys that the arguments select. */
export const browserStage = (...args: string[]): Stage => ({
  name: 'browser',
  needsBrowser: true,
  groups: [[buildWeb], [node('tools/browser-support/check.ts'), playwright(...args)]],
})

const fast: readonly Stage[] = [
  {
    name: 'static',
    // The linter's type checker is a Go program. Each further thread would repeat much of the work.
    env: { GOMAXPROCS: '1', GOGC: '300' },
    groups: [
      [node('tools/generate.ts', '--check'), ['oxfmt', '--check']],
      // The linter works out all types for its rules, so it also reports the errors that `tsc` would.
      [['oxlint', '--type-check'], ['knip']],
    ],
  },
  { name: 'unit', groups: [[vitest('--mode', 'fast')], [node('tools/testing/check-coverage.ts')]] },
  // Each further worker would start a browser, a server and a simulator, at the cost of three journeys.
  browserStage('--grep', '@main', '--workers', '1'),
]
const slow: readonly Stage[] = [
  { name: 'unit-slow', groups: [[vitest('--mode', 'slow')]] },
  { name: 'browser-slow', needsBrowser: true, groups: [[buildWeb], [playwright('--grep-invert', '@main')]] },
]
const byName = new Map([
  ['fast', fast],
  ['slow', slow],
  ...[...fast, ...slow].map((stage) => [stage.name, [stage]] as const),
])

/** A missing browser should show at once, not after all other tests. */
export const withBrowserSetup = (stages: readonly Stage[]): readonly Stage[] =>
  stages.some(({ needsBrowser }) => needsBrowser)
    ? [{ name: 'find-browser', groups: [[node('e2e/find-browser.ts')]] }, ...stages]
    : stages

export function selectStages(names: readonly string[]): readonly Stage[] {
  if (names.length === 0 || names.some((name) => !byName.has(name)))
    throw new Error(`"${names.join(' ')}" is no list of tiers or stages. There are: ${[...byName.keys()].join(', ')}.`)
  return withBrowserSetup([...new Set(names.flatMap((name) => byName.get(name) ?? []))])
}

/** Returns whether all commands have succeeded. */
export async function runStage({ groups, env = {} }: Stage): Promise<boolean> {
  for (const group of groups)
    if ((await Promise.all(group.map((command) => run(command, env)))).includes(false)) return false
  return true
}

function run([program, ...args]: Command, defaults: NodeJS.ProcessEnv): Promise<boolean> {
  const env = {
    ...defaults,
    ...process.env,
    PATH: `${join(root, 'node_modules/.bin')}${delimiter}${process.env['PATH']}`,
  }
  const child = spawn(program, args, { cwd: root, env, stdio: ['ignore', 'inherit', 'inherit'] })
  killChildOnExit(child)
  return new Promise((resolve, reject) => child.once('error', reject).once('exit', (code) => resolve(code === 0)))
}
