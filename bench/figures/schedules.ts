import { setTimeout as wait } from 'node:timers/promises'
import type { RunReply, ScheduleRow } from '@steward/contracts'
import { placeholderPlan } from '../../apps/bff/src/changes/schedules/service.ts'
import { waitingAfter } from '../../apps/bff/src/changes/runs/schedule/next-run.ts'
import { openDatabase } from '../../apps/bff/src/data/store/database.ts'
import { runStore } from '../../apps/bff/src/data/store/tables/runs.ts'
import { scheduleStore, type Recurring } from '../../apps/bff/src/data/store/tables/schedules.ts'
import { median, resultWithMaximum, type Benchmark } from '../result.ts'
import { dailySnapshotAt, openScheduleClient } from '../schedules.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const stored = 1000
const due = [201, 202, 203, 204, 205]

/** Stores the schedules that are not due during the measurement, and so need no token. */
async function storeOthers(dataDir: string) {
  const database = await openDatabase(dataDir)
  const now = Math.floor(Date.now() / 1000)
  const owner = 'root@pam'
  for (let index = due.length; index < stored; index += 1) {
    const key = `stored${index}`
    const recurring: Recurring = {
      definition: dailySnapshotAt(101, (now + (120 + index) * 60) * 1000),
      owner,
      savedAt: now,
      savedKey: key,
      series: key,
      confirmedGuests: [],
      grants: [],
      paused: null,
      calculatedAt: now,
      results: [],
    }
    const confirmed = placeholderPlan(owner, { key: 'schedule.title-snapshot_all' }, key)
    await scheduleStore(database).create({
      ...waitingAfter(recurring, now, now),
      cluster: 'cluster',
      runbook: confirmed.record.runbook,
      input: confirmed.record.input,
      mustMatch: false,
      user: `${owner}!${key}`,
      actor: { kind: 'token', scope: 'all', owner },
      address: '127.0.0.1',
      createdAt: now,
      follows: null,
      run: await runStore(database).reserveId(),
      key,
      confirmed,
    })
  }
  await database.destroy()
}

/** Measures the time from a schedule's due time until its run exists. Five of the stored schedules are due together. */
export const scheduleDelayBenchmark: Benchmark = {
  figures: ['schedules.delay-seconds'],
  run: () =>
    withSimulator('home-lab', async (simulator) => {
      const guests = due.map((vmid) => ({
        vmid,
        node: 'alder',
        name: `scheduled-${vmid}`,
        config: { scsi0: `local-lvm:vm-${vmid}-disk-0,size=8G` },
      }))
      await simulator.ask('/world', { guests })
      const steward = await startSteward(simulator, { fill: storeOthers })
      const { ask, save } = await openScheduleClient(steward)

      async function delayOf({ next }: ScheduleRow): Promise<number> {
        if (!next) throw new Error('the schedule is paused')
        await wait(next.at * 1000 - Date.now())
        // Until the run exists, its id gives a preview that is paused.
        while ((await ask<RunReply>(`/runs/${next.run}`)).state === 'paused') await wait(50)
        return Date.now() / 1000 - next.at
      }

      const dueMs = Math.ceil((Date.now() + 20_000) / 60_000) * 60_000
      const rows: ScheduleRow[] = []
      for (const vmid of due) rows.push(await save(dailySnapshotAt(vmid, dueMs)))
      const delays = await Promise.all(rows.map(delayOf))
      const { length: started } = (await ask<ScheduleRow[]>('/schedules')).filter(({ results: [result] }) =>
        ['running', 'succeeded'].includes(result?.state ?? ''),
      )
      await steward.stop()
      if (started !== due.length) throw new Error(`${started} schedules have started a run`)
      return [resultWithMaximum('schedules.delay-seconds', median(delays), 2, 's')]
    }),
}
