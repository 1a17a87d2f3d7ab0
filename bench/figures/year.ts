import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as wait } from 'node:timers/promises'
import type { Simulator } from '@steward/testing/start-simulator'
import { cpuSecondsUsed } from '../process-load.ts'
import { resultWithMaximum, type Benchmark } from '../result.ts'
import { connectRunClient } from '../run-client.ts'
import { startSteward, type RunningSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const storedRuns = 100_000
const vmids = [101, 102, 103, 104, 105, 106]
const warmUps = 10
const rounds = 30
/** What the tab Changes of Activity reads. */
const activity = ['runs', 'child-runs', 'save-points']

const tag = (vmid: number, name: string) => ({ runbook: 'guest-config', input: { vmid, tags: [name] } })

/** Compares the server's CPU time for a tag change and a page of Activity with 100,000 finished runs, and with none. */
export const yearOfRunsBenchmark: Benchmark = {
  figures: ['year.change-ratio', 'year.change-cpu-ms', 'year.new-change-cpu-ms'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const empty = await startSteward(simulator)
      const emptyMs = await cpuMsPerRound(empty, 'new')
      await empty.stop()
      const full = await startWithYear(simulator)
      const fullMs = await cpuMsPerRound(full, 'old')
      await full.stop()
      return [
        resultWithMaximum('year.change-ratio', fullMs / emptyMs, 1.5),
        resultWithMaximum('year.change-cpu-ms', fullMs, null, 'ms'),
        resultWithMaximum('year.new-change-cpu-ms', emptyMs, null, 'ms'),
      ]
    }),
}

async function cpuMsPerRound(steward: RunningSteward, name: string): Promise<number> {
  const client = await connectRunClient(steward)
  const headers = { cookie: await steward.cookie() }
  let before = 0
  for (let round = -warmUps; round < rounds; round += 1) {
    if (round === 0) before = cpuSecondsUsed(steward.pid)
    await client.confirm(await client.plan(tag(101, `${name}${round + warmUps}`)))
    for (const path of activity) {
      const response = await fetch(`${steward.url}/api/clusters/cluster/${path}`, { headers })
      if (!response.ok) throw new Error(`${path}: ${response.status}`)
      await response.arrayBuffer()
    }
  }
  const usedSec = cpuSecondsUsed(steward.pid) - before
  client.close()
  return (usedSec * 1000) / rounds
}

/** Runs one real batch, and starts another server with copies of it that are spread over a year. */
async function startWithYear(simulator: Simulator): Promise<RunningSteward> {
  let source = ''
  const first = await startSteward(simulator, { fill: async (dataDir) => void (source = dataDir) })
  const client = await connectRunClient(first)
  await client.confirm(await client.plan({ runbook: 'many', input: { runs: vmids.map((vmid) => tag(vmid, 'a')) } }))
  client.close()
  using original = new DatabaseSync(join(source, 'steward.db'), { readOnly: true })
  while (original.prepare('select 1 from run_summaries where summary is null').get()) await wait(500)
  const full = await startSteward(simulator, {
    async fill(dataDir) {
      const file = join(dataDir, 'steward.db')
      original.prepare('vacuum into ?').run(file)
      await copyFile(join(source, 'steward.key'), join(dataDir, 'steward.key'))
      multiplyRuns(file)
    },
  })
  await first.stop()
  return full
}

function multiplyRuns(file: string): void {
  using database = new DatabaseSync(file)
  const size = vmids.length + 1
  const copies = Math.ceil(storedRuns / size)
  const shift = `n * ${size}`
  const age = `(${copies} - n) * ${Math.floor((365 * 86_400) / copies)}`
  database.exec(`begin;
    create temp table copies as with recursive c(n) as (select 1 union all select n + 1 from c where n < ${copies})
      select n from c;
    insert into runs (id, cluster, subject, active, user, key, parent, started_at, record, plan)
      select id + ${shift}, cluster, subject, active, user, n || key, parent + ${shift}, started_at - ${age},
        json_set(record, '$.parent', parent + ${shift}), plan from copies, runs where id <= ${size};
    replace into run_summaries select run + ${shift}, clean_up_at,
        json_set(summary, '$.scope.id', run + ${shift}, '$.row.id', run + ${shift},
          '$.row.parent', (summary ->> '$.row.parent') + ${shift}),
        description from copies, run_summaries where run <= ${size};
    insert into run_holds select run + ${shift}, cluster, subject, shared from copies, run_holds where run <= ${size};
    insert into run_log select run + ${shift}, seq, at - ${age}, step, kind, text, user
      from copies, run_log where run <= ${size};
    commit`)
}
