/**
 * Runs the tests of one area, and then calls them again for each mutant that they reach, all in one process. Stryker's
 * own runner needs the compiler API that TypeScript 7 no longer has.
 */
import { globSync, readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { assert, beforeEach, describe, test, TestRunner } from 'vitest'
import { findSites } from '../testing/checks/sites.ts'
import { areas, type Area } from './areas.ts'
import { instrument, type Mutant, type Source } from './instrument.ts'

type Hits = Record<string, number>
/** What the instrumented code reads and writes. */
type Switches = {
  activeMutant?: string | undefined
  currentTestId?: string | undefined
  /** Ends a mutant's endless loop. */
  hitLimit: number
  hitCount: number
  mutantCoverage: { static: Hits; perTest: Record<string, Hits> }
}
type Test = { id: string; run: () => unknown }

const root = join(import.meta.dirname, '../..')
const urlOf = (file: string): string => pathToFileURL(join(root, file)).href
const filesOf = (patterns: string[]): string[] => [...new Set(globSync(patterns, { cwd: root }))].toSorted()
const read = (file: string): Source => ({ file, text: readFileSync(join(root, file), 'utf8') })

function sourcesOf({ sources, withGuards }: Area): Source[] {
  const whole = filesOf(sources).filter((file) => !file.endsWith('.test.ts'))
  const refusals = withGuards
    ? findSites(root).filter(({ kind, file }) => kind === 'refusal' && !whole.includes(file))
    : []
  const byFile = [...Map.groupBy(refusals, ({ file }) => file)]
  return [
    ...whole.map(read),
    ...byFile.map(([file, sites]) => ({ ...read(file), only: sites.map(({ start }) => start) })),
  ]
}

const name = process.env['STEWARD_MUTATION_AREA'] ?? ''
const area = areas[name]
assert(area, 'Start this with `pnpm test:mutation`.')
const switches: Switches = { hitLimit: 100_000, hitCount: 0, mutantCoverage: { static: {}, perTest: {} } }
Object.assign(globalThis, { __stryker__: switches })

const onlyFiles = new RegExp(process.env['STEWARD_MUTATION_FILES'] ?? '')
const { code, mutants } = await instrument(sourcesOf(area).filter(({ file }) => onlyFiles.test(file)))
const codeByUrl = new Map([...code].map(([file, source]) => [urlOf(file), source]))
registerHooks({
  load(url, context, nextLoad) {
    const source = codeByUrl.get(url)
    return { ...nextLoad(url, context), ...(source && { source }) }
  },
})

const tests: Test[] = []
for (const file of filesOf(area.tests))
  describe(file, async () => {
    beforeEach(({ task }) => {
      switches.currentTestId = task.id
      tests.push({ id: task.id, run: TestRunner.getTestFn(task) })
    })
    await import(urlOf(file))
  })

/** No test is seen to read a constant, so all that reach its file count. */
function testsFor(mutant: Mutant): Test[] {
  const { static: onImport, perTest } = switches.mutantCoverage
  const reached = mutant.id in onImport ? mutants.filter(({ file }) => file === mutant.file) : [mutant]
  return tests.filter((candidate) => reached.some(({ id }) => perTest[candidate.id]?.[id]))
}

async function isDetected(mutant: Mutant, reaching: readonly Test[]): Promise<boolean> {
  const { resetConstants }: { resetConstants: () => void } = await import(urlOf(mutant.file))
  try {
    switches.activeMutant = mutant.id
    switches.hitCount = 0
    resetConstants()
    for (const { run } of reaching) {
      switches.hitCount = 0
      await run()
    }
    return false
  } catch {
    return true
  } finally {
    switches.activeMutant = undefined
    resetConstants()
  }
}

const shorten = (text: string): string => text.replaceAll(/\s+/g, ' ').replace(/(?<=^.{100}).+/, '…')

test(`mutants of ${name}`, { timeout: 0 }, async () => {
  assert(mutants.length > 0 && tests.length > 0, 'The patterns of this area match nothing.')
  switches.currentTestId = undefined
  // A mutant may leave a rejected promise behind.
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', () => {})
  const trials = mutants.map((mutant) => ({ mutant, reaching: testsFor(mutant) }))
  console.log(
    `${name}: ${mutants.length} mutants, at most ${trials.flatMap(({ reaching }) => reaching).length} test runs`,
  )

  let detected = 0
  for (const { mutant, reaching } of trials) {
    const { file, line, original, replacement } = mutant
    if (await isDetected(mutant, reaching)) detected += 1
    else
      console.log(
        `${reaching.length > 0 ? 'survived' : 'unreached'} ${file}:${line} ${shorten(original)} → ${shorten(replacement)}`,
      )
  }
  // If a test cannot be repeated, or a mutant has left something behind, the score is too high.
  for (const { run } of tests) await run()
  console.log(
    `${name}: ${detected} of ${mutants.length} mutants detected (${Math.floor((100 * detected) / mutants.length)} %)`,
  )
})
