import { expect, test } from 'vitest'
import { archive, backup, stopped } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { planIn } from '../testing/tables.ts'
import type { RunbookId } from '@steward/contracts'
import { planDifference } from './plan-difference.ts'

const memory: Situation = { input: { vmid: 101, memory: 2048 } }
const restore: Situation = { input: { vmid: 101, archive, from: 'alder', over: true } }
const backUp: Situation = {
  input: { vmid: 101, storage: 'nas', prune: true },
  'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=1' },
}

test.each<[string, string | null, RunbookId, Situation, Situation]>([
  ['another setting is edited', null, 'guest-config', memory, { config: { cores: '3' } }],
  ['the same setting is edited', 'planned.setting-differs', 'guest-config', memory, { config: { memory: '4096' } }],
  [
    'a setting that was unset is set',
    'planned.setting-differs',
    'guest-config',
    { input: { vmid: 101, cpuUnits: 200 } },
    { config: { cpuunits: '50' } },
  ],
  ['the guest moves', 'planned.step-differs', 'guest-config', memory, { guest: { node: 'beech' } }],
  [
    'a shutdown becomes necessary',
    'planned.step-added',
    'guest-restore',
    { ...restore, guest: stopped },
    { guest: { status: 'running' } },
  ],
  ['a shutdown becomes unnecessary', 'planned.step-gone', 'guest-restore', restore, { guest: stopped }],
  ['another backup would be pruned', 'planned.deletes-more', 'guest-backup', backUp, { files: [backup(18)] }],
])('if %s, the difference from the confirmed plan is %s', async (...[, key, id, situation, change]) => {
  const { book, input, plan } = await planIn(id, situation)
  const { readings } = (await planIn(id, combine(situation, change))).plan
  expect(planDifference(book, { input, readings: plan.readings }, { input, readings })?.key ?? null).toBe(key)
})
