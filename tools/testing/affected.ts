import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { browserStage, selectStages, vitest, withBrowserSetup, type Stage } from './stages.ts'

/** The files that differ from a commit, new ones included. */
export function changedFiles(ref: string): string[] {
  const git = (...args: string[]) =>
    execFileSync('git', args, { cwd: join(import.meta.dirname, '../..'), encoding: 'utf8' }).split('\0')
  return [
    ...git('diff', '--name-only', '--no-renames', '-z', ref, '--'),
    ...git('ls-files', '--others', '--exclude-standard', '-z'),
  ].filter(Boolean)
}

const isTest = (file: string): boolean => /\.test\.tsx?$/.test(file)
const isJourney = (file: string): boolean => file.endsWith('.e2e.ts')
/** Imports do not show who reads other files, such as shell scripts, recordings and configuration. */
const isTraceable = (file: string): boolean => /\.(?:tsx?|css|md|webp)$/.test(file) && !file.endsWith('.config.ts')

/** The module through which tests depend on a file that they do not import. */
function indirectModules(file: string): string[] {
  if (/\.(?:md|webp)$/.test(file)) return ['tools/documents.test.ts']
  if (file.startsWith('packages/pve-simulator/') && !isTest(file)) return ['packages/testing/src/start-simulator.ts']
  return []
}

/** The fast tests that depend on the files, and the changed tests of either tier. */
export function affectedStages(files: readonly string[]): readonly Stage[] {
  const stages: Stage[] = []
  const modules = [...new Set([...files, ...files.flatMap(indirectModules)])]
  const related = (name: string, mode: string, sources: readonly string[]): Stage => ({
    name,
    groups: [[vitest('related', '--mode', mode, ...sources)]],
  })
  if (!files.every(isTraceable)) stages.push(...selectStages(['unit']))
  else if (files.length > 0) stages.push(related('affected', 'fast', modules))
  const slowTests = files.filter((file) => isTest(file) && file.includes('.slow.'))
  if (slowTests.length > 0) stages.push(related('changed-slow', 'slow', slowTests))

  const changesApp = files.some(
    (file) => /^(?:apps|packages|e2e)\//.test(file) && !isTest(file) && !isJourney(file) && !file.endsWith('.md'),
  )
  // Playwright matches the pattern against a test's file name, title and tags.
  const patterns = files.filter(isJourney).map((file) => ` ${file.replace('e2e/journeys/', '')}`)
  if (changesApp) patterns.push('@main')
  if (patterns.length > 0) stages.push(browserStage('--pass-with-no-tests', '--grep', patterns.join('|')))
  return withBrowserSetup(stages)
}
