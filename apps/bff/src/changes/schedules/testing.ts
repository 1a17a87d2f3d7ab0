import { randomBytes } from 'node:crypto'
import type { ScheduleAction, ScheduleResult, ScheduleRow } from '@steward/contracts'
import { eventually, passTime, type TestBrowser } from '../../testing/steward.ts'
import { cluster, params, type RunWorld } from '../runs/testing/world.ts'

export const nowOf = ({ steward }: RunWorld): number => Math.floor(steward.clock.now() / 1000)

type Options = { inMinutes?: number; id?: number; by?: TestBrowser }

/** An hourly schedule whose first time is relative to now, so that tests do not depend on the time of day. */
export function hourly(world: RunWorld, action: ScheduleAction, { inMinutes = 20, id }: Options = {}) {
  const minute = (Math.floor(nowOf(world) / 60) + inMinutes) % 60
  const recurrence = { cron: `${minute} * * * *`, timeZone: 'UTC' }
  return { action, recurrence, key: randomBytes(16).toString('hex'), ...(id !== undefined && { id }) }
}

export async function saveHourly(world: RunWorld, action: ScheduleAction, options: Options = {}) {
  const { by = world.root } = options
  const request = hourly(world, action, options)
  const plan = await by.call('planSchedule', { params, body: request })
  const body = { ...request, hash: plan.hash }
  return { ...(await by.call('saveSchedule', { params, body })), plan, body }
}

export async function readSchedule({ root }: RunWorld, id: number): Promise<ScheduleRow> {
  const row = (await root.call('listSchedules', { params })).find((schedule) => schedule.id === id)
  if (!row) throw new Error(`there is no schedule ${id}`)
  return row
}

export const scheduleParams = (id: number) => ({ cluster, schedule: String(id) })

/** Waits until the schedule has a final result for a time at or after `dueAt`. */
export const waitForScheduleResult = (world: RunWorld, id: number, dueAt: number): Promise<ScheduleResult> =>
  eventually(
    async () => {
      await passTime(world, 2)
      const { results, paused } = await readSchedule(world, id)
      if (paused) throw new Error(`schedule ${id} is paused: ${JSON.stringify(paused)}`)
      const [result] = results
      return result && result.dueAt >= dueAt && result.state !== 'running' ? result : null
    },
    `a result of schedule ${id}`,
    { withinSec: 30 },
  )

/** Lets time pass until the schedule's next time, and returns that. */
export async function passToNextTime(
  world: RunWorld,
  id: number,
  pass: (world: RunWorld, seconds: number) => Promise<void> = passTime,
): Promise<number> {
  const { next, paused } = await readSchedule(world, id)
  if (!next) throw new Error(`schedule ${id} is paused: ${JSON.stringify(paused)}`)
  await pass(world, Math.max(next.at - nowOf(world), 0))
  await world.root.signIn(cluster)
  return next.at
}

export const fire = async (world: RunWorld, id: number): Promise<ScheduleResult> =>
  waitForScheduleResult(world, id, await passToNextTime(world, id))
