import type { PveApi } from '@steward/pve-client'
import { newStepRecord, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { readRenumberedGuests } from '../../data/store/renumbered-guests.ts'
import { readBackupTasks } from './backup-tasks.ts'

const joining = { name: 'birch', luggage: { passengers: [{ vmid: 152, guest: { vmid: 150 } }] } }
const join: Partial<RunRecord> = {
  cluster: 'home',
  runbook: 'cluster-join',
  facts: { joining, others: [] },
  steps: [{ ...newStepRecord('join-birch'), proven: true, endedAt: 2000 }],
}
const backupAt = (endtime: number) => ({
  upid: `UPID:${endtime}`,
  id: '150',
  status: 'OK',
  starttime: endtime - 60,
  endtime,
})

async function backupsWith(tasks: object[]) {
  const api: Partial<PveApi> = { call: async (name: string) => ({ data: name === 'nodeTasks' ? tasks : [] }) as never }
  const renumbered = await readRenumberedGuests({ ofRunbooks: async () => [join as RunRecord] }, 'home')
  const { finished } = await readBackupTasks(api as PveApi, 'birch', { known: () => null, renumbered })
  return Object.fromEntries(finished.flatMap(({ results, at }) => [...results.keys()].map((vmid) => [vmid, at])))
}

test('a backup from before a join counts for the guest under its new VMID, a later one for the VMID itself', async () => {
  expect(await backupsWith([backupAt(1900)])).toEqual({ 152: 1900 })
  expect(await backupsWith([backupAt(2100), backupAt(1900)])).toEqual({ 150: 2100, 152: 1900 })
})
