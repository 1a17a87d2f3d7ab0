import type { StorageRow } from '@steward/contracts'
import type { PveApi } from '@steward/pve-client'
import { newStepRecord, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { readRenumberedGuests } from '../../data/store/renumbered-guests.ts'
import type { AccessFilter } from '../../pve/permissions/visibility.ts'
import { emptyRoundResults } from '../../pve/readers/round-results.ts'
import { readNewestBackups } from '../readers/newest-backups.ts'
import type { RoundContext } from '../../pve/readers/scheduler/round.ts'
import { readBackups } from './list-backups.ts'

/** birch has joined at 2000. Its guest 150 became 152, because the cluster has a guest 150 on ash. */
const joining = { name: 'birch', luggage: { passengers: [{ vmid: 152, guest: { vmid: 150 } }] } }
const join: Partial<RunRecord> = {
  cluster: 'home',
  runbook: 'cluster-join',
  facts: { joining, others: [] },
  steps: [
    { ...newStepRecord('backup-birch-150'), outputs: { volume: 'nas:backup/150-1900' } },
    { ...newStepRecord('join-birch'), proven: true, endedAt: 2000 },
  ],
}
const renumbered = () => readRenumberedGuests({ ofRunbooks: async () => [join as RunRecord] }, 'home')

const times: Record<string, number[]> = { 'ash/local': [1100], 'birch/local': [1200, 2100], 'ash/nas': [1300, 1900] }
const storages = Object.keys(times).map((id) => {
  const [node, storage] = id.split('/')
  return { id, node, storage, shared: storage === 'nas', state: 'available', unknown: null, content: ['backup'] }
}) as StorageRow[]
const call = async (_: string, { node, storage, vmid = 150 }: { node: string; storage: string; vmid?: number }) => ({
  data: (vmid === 150 ? (times[`${node}/${storage}`] ?? []) : []).map((ctime) => ({
    volid: `${storage}:backup/150-${ctime}`,
    vmid,
    ctime,
  })),
})
const api = { call } as unknown as PveApi

async function listed(of: { vmid?: number }) {
  const request = { api, storages, access: {} as AccessFilter, alive: ['ash', 'birch'], renumbered: await renumbered() }
  return (await readBackups({ ...request, ...of, catalog: emptyRoundResults().backups })).rows
}

test('a guest keeps its backups when a join changes its VMID, and the guest with its old VMID does not get them', async () => {
  expect(await listed({ vmid: 152 })).toMatchObject([
    { takenAt: 1900, formerVmid: 150 },
    { takenAt: 1200, formerVmid: 150 },
  ])
  expect((await listed({ vmid: 150 })).map(({ takenAt }) => takenAt)).toEqual([2100, 1300, 1100])
  expect((await listed({})).map(({ vmid }) => vmid)).toEqual([150, 152, 150, 152, 150])
})

test('the rules get the newest backup of each guest under its present VMID', async () => {
  const clusterState = { guests: new Map(), tasks: new Map(), storages: new Map(storages.map((row) => [row.id, row])) }
  const gathered = emptyRoundResults()
  const nowSec = () => 3000
  const context = { clusterState, backupViewerOf: () => api, renumbered, gathered, nowSec } as unknown as RoundContext
  expect(await readNewestBackups('nas', context)).toEqual([
    { vmid: 150, takenAt: 1300 },
    { vmid: 152, takenAt: 1900 },
  ])
})
