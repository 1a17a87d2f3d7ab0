import type { NodeRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { newStepRecord, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { readRenumberedGuests } from '../../changes/runs/renumbered.ts'
import { systemClock } from '../../runtime/clock.ts'
import { createLog } from '../../runtime/log.ts'
import { eventually } from '../../testing/steward.ts'
import { createBackupWatch } from './backups.ts'

const joining = { name: 'birch', luggage: { passengers: [{ vmid: 152, guest: { vmid: 150 } }] } }
const join: Partial<RunRecord> = {
  cluster: 'home',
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
  const nodes = new Map([['birch', { name: 'birch', state: 'online' } as NodeRow]])
  const watch = createBackupWatch({
    clock: systemClock,
    log: createLog('error'),
    reader: () => api as PveApi,
    seen: () => ({ nodes, guests: new Map(), storages: new Map(), readAt: 0 }),
    renumbered: (cluster) => readRenumberedGuests({ ofRunbooks: async () => [join as RunRecord] }, cluster),
  })
  const { guests } = await eventually(() => watch('home'), 'the backups')
  return Object.fromEntries([...guests].map(([vmid, { okAt }]) => [vmid, okAt]))
}

test('a backup from before a join counts for the guest under its new VMID, a later one for the VMID itself', async () => {
  expect(await backupsWith([backupAt(1900)])).toEqual({ 152: 1900 })
  expect(await backupsWith([backupAt(2100), backupAt(1900)])).toEqual({ 150: 2100, 152: 1900 })
})
