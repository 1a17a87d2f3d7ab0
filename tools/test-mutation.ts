/** Plants small bugs in the safety code, one at a time, and lists those that no test notices. */
import { join } from 'node:path'
import { startVitest } from 'vitest/node'
import { areas } from './mutation/areas.ts'

const known = Object.keys(areas)
const wanted = process.argv.length > 2 ? process.argv.slice(2) : known
const unknown = wanted.find((name) => !known.includes(name))
if (unknown !== undefined) {
  console.error(`There is no area "${unknown}". Choose from: ${known.join(', ')}.`)
  process.exit(2)
}

for (const area of wanted) {
  const config = join(import.meta.dirname, 'mutation/vitest.config.ts')
  const vitest = await startVitest('test', [], { config, watch: false, env: { STEWARD_MUTATION_AREA: area } })
  await vitest.close()
}
