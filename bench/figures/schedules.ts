import { randomBytes } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { RunReply, SchedulePlan, ScheduleRow } from '@steward/contracts'
import { median, resultWithMaximum, type Benchmark } from '../result.ts'
import { startSteward } from '../steward-process.ts'
import { withSimulator } from '../world.ts'

const stored = 1000
const due = [201, 202, 203, 204, 205]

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
      const steward = await startSteward(simulator)
      const cookie = await steward.cookie()

      async function ask<T>(path: string, body?: object): Promise<T> {
        const response = await fetch(`${steward.url}/api/clusters/cluster${path}`, {
          headers: { cookie, 'x-steward': '1', ...(body && { 'content-type': 'application/json' }) },
          ...(body && { method: 'POST', body: JSON.stringify(body) }),
        })
        const text = await response.text()
        if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
        return JSON.parse(text)
      }

      async function save(vmid: number, atMs: number): Promise<ScheduleRow> {
        const at = new Date(atMs)
        const request = {
          action: { kind: 'snapshot', guests: { vmids: [vmid] }, keepCount: 3, keepDays: null },
          recurrence: { cron: `${at.getUTCMinutes()} ${at.getUTCHours()} * * *`, timeZone: 'UTC' },
          key: randomBytes(16).toString('hex'),
        }
        const { hash } = await ask<SchedulePlan>('/schedules/plan', request)
        return ask('/schedules', { ...request, hash })
      }

      async function delayOf({ next }: ScheduleRow): Promise<number> {
        if (!next) throw new Error('the schedule is paused')
        await wait(next.at * 1000 - Date.now())
        // Until the run exists, its id gives a preview that is paused.
        while ((await ask<RunReply>(`/runs/${next.run}`)).state === 'paused') await wait(50)
        return Date.now() / 1000 - next.at
      }

      for (let count = due.length; count < stored; count += 1)
        await save(due[count % due.length] ?? 0, Date.now() + (120 + count) * 60_000)
      const dueMs = Math.ceil((Date.now() + 10_000) / 60_000) * 60_000
      const rows = await Promise.all(due.map((vmid) => save(vmid, dueMs)))
      const delays = await Promise.all(rows.map(delayOf))
      const { length: started } = (await ask<ScheduleRow[]>('/schedules')).filter(({ results: [result] }) =>
        ['running', 'succeeded'].includes(result?.state ?? ''),
      )
      await steward.stop()
      if (started !== due.length) throw new Error(`${started} schedules have started a run`)
      return [resultWithMaximum('schedules.delay-seconds', median(delays), 2, 's')]
    }),
}
