import { randomBytes } from 'node:crypto'
import type { ScheduleDefinition, SchedulePlan, ScheduleRow } from '@steward/contracts'
import type { RunningSteward } from './steward-process.ts'

export function dailySnapshotAt(vmid: number, atMs: number): ScheduleDefinition {
  const at = new Date(atMs)
  return {
    action: { kind: 'snapshot', guests: { vmids: [vmid] }, 'keep-last': 3, keepDays: null },
    recurrence: { cron: `${at.getUTCMinutes()} ${at.getUTCHours()} * * *`, timeZone: 'UTC' },
  }
}

/** Calls the API of the cluster as root@pam. */
export async function openScheduleClient(steward: RunningSteward) {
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

  async function save(definition: ScheduleDefinition): Promise<ScheduleRow> {
    const request = { ...definition, key: randomBytes(16).toString('hex') }
    const { hash } = await ask<SchedulePlan>('/schedules/plan', request)
    return ask('/schedules', { ...request, hash })
  }

  return { ask, save }
}

/** Gives the home lab ten schedules, none of which is due within the next hours. */
export async function saveTenSchedules(steward: RunningSteward): Promise<void> {
  const { save } = await openScheduleClient(steward)
  for (let hours = 3; hours < 13; hours += 1) await save(dailySnapshotAt(101, Date.now() + hours * 3600_000))
}
