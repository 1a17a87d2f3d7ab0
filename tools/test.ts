import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { affectedStages, changedFiles } from './testing/affected.ts'
import { formatReport, readFileCosts, startCpuMeter, type Cost } from './testing/cost-report.ts'
import { runStage, selectStages } from './testing/stages.ts'
import { createTempDirectory } from './testing/temp-directory.ts'

/**
 * Runs tiers or single stages of the tests, and reports what they cost: `node tools/test.ts fast`. `changed [REF]` runs
 * what the changes since a commit affect.
 */
const names = process.argv.slice(2)
const stages = names[0] === 'changed' ? affectedStages(changedFiles(names[1] ?? 'HEAD')) : selectStages(names)

const directory = createTempDirectory()
process.env['TMPDIR'] = directory
const costLog = (process.env['STEWARD_COST_LOG'] ??= join(directory, 'costs.jsonl'))
process.env['STEWARD_CHECK_LOG'] = mkdtempSync(join(directory, 'checks-'))

const cpuSeconds = startCpuMeter()
const costs: Cost[] = []
let failed: string | null = null
for (const stage of stages) {
  console.log(`\n== ${stage.name}\n`)
  const before = { seconds: process.uptime(), cpuSeconds: cpuSeconds() }
  const hasPassed = await runStage(stage)
  costs.push({
    name: stage.name,
    seconds: process.uptime() - before.seconds,
    cpuSeconds: cpuSeconds() - before.cpuSeconds,
  })
  if (hasPassed) continue
  failed = stage.name
  break
}
const total = { name: 'total', seconds: process.uptime(), cpuSeconds: cpuSeconds() }
console.log(`\n${formatReport([...costs, total], readFileCosts(costLog))}\n`)
if (failed !== null) {
  console.error(`The stage "${failed}" failed. Later stages did not run.`)
  process.exitCode = 1
}
