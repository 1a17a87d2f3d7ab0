/** Fails if a blocking check, a guard or one of its refusals was asserted by no test. Run it after the tests. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findSites } from './checks/sites.ts'

const directory = process.env['STEWARD_CHECK_LOG']
if (!directory) {
  console.error('Set STEWARD_CHECK_LOG to an empty directory, run the tests, and then run this with the same value.')
  process.exit(2)
}

const logs = globSync('*.checks', { cwd: directory })
const asserted = new Set(logs.flatMap((name) => readFileSync(join(directory, name), 'utf8').split('\n')))
const sites = findSites(process.argv[2] ?? join(import.meta.dirname, '../..'))
const missing = sites.filter(({ id }) => !asserted.has(id))

const labels = { block: 'blocking checks', guard: 'guards', refusal: 'refusals' }
const counts = Object.entries(labels).map(([kind, label]) => {
  const all = sites.filter((site) => site.kind === kind)
  return `${all.filter(({ id }) => asserted.has(id)).length} of ${all.length} ${label}`
})
console.log(`Tests assert ${counts.join(', ')}.`)

if (logs.length === 0) {
  console.error(`Nothing was recorded in ${directory}. The tests need STEWARD_CHECK_LOG and record-checks.ts.`)
  process.exitCode = 1
} else if (missing.length > 0) {
  console.error('Never asserted (see "Testing checks and guards" in docs/dev/changes.md):')
  for (const { id } of missing) console.error(`  ${id}`)
  process.exitCode = 1
}
