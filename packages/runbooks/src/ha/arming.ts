import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveAct, type PveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { choice } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { namesOf, type HaCluster } from './cluster.ts'
import { settle } from './placement.ts'
import { moveChecks } from './preview.ts'
import { readHaForPlan } from './read.ts'
import { powerEffectOf } from './resource.ts'

type Mode = 'freeze' | 'ignore'
/** `state` is null if this version of PVE cannot disarm HA. */
type Fencing = { state: string | null; mode: Mode }
type Readings = Fencing & { quorate: boolean | null; ha: HaCluster }

async function readFencing(pve: PveReader): Promise<Fencing> {
  const row = (await pve.get('/cluster/ha/status/current')).find(({ type }) => type === 'fencing')
  return { state: row?.['armed-state'] ?? null, mode: row?.resource_mode === 'ignore' ? 'ignore' : 'freeze' }
}

const shared = {
  subject: () => ({ kind: 'cluster', id: 'ha' }) as const,
  changes: ['ha'],
  read: async (_: unknown, pve: PveReader): Promise<Readings> => ({
    ...(await readFencing(pve)),
    quorate: await pve.cluster.quorate(),
    ha: await readHaForPlan(pve),
  }),
  permissions: [{ privilege: 'Sys.Console', on: '/' }],
} as const

const commonChecks = (readings: Readings): RunCheck[] =>
  listChecks(quorateCheck(readings), readings.state === null && block('version', say('ha.cannot-disarm')))

const actFor = (verb: 'arm' | 'disarm', mode: Mode): PveAct =>
  verb === 'arm'
    ? pveAct('POST /cluster/ha/status/arm-ha', { shell: ['ha-manager', 'crm-command', 'arm-ha'] })
    : pveAct('POST /cluster/ha/status/disarm-ha', {
        parameters: { 'resource-mode': mode },
        shell: ['ha-manager', 'crm-command', 'disarm-ha', mode],
      })

const verifyState = (expected: RegExp) => async (pve: PveReader) =>
  expected.test((await readFencing(pve)).state ?? '') ? null : say('ha.not-yet')

export function haSwitchStep(verb: 'arm' | 'disarm', mode: Mode): Step {
  // The watchdogs run until "disarming" has ended.
  const verify = { arm: verifyState(/^(armed|standby)$/), disarm: verifyState(/^disarmed$/) }
  const back = verb === 'arm' ? 'disarm' : 'arm'
  return {
    id: verb,
    title: say(`ha.${verb}`),
    act: actFor(verb, mode),
    isAlreadyDone: async (pve) => (await verify[verb](pve)) === null,
    verify: verify[verb],
    waitSec: 180,
    undo: { says: say(`ha.undo-${verb}`), act: () => actFor(back, mode), verify: verify[back], waitSec: 180 },
  }
}

const guestsThatHa = (ha: HaCluster, effect: 'starts' | 'stops'): string[] =>
  Object.entries(ha.resources).flatMap(([id, to]) =>
    ha.isDisarmed && powerEffectOf(ha, { id, from: null, to }) === effect ? id : [],
  )

export const haArm = defineRunbook<object, Readings>({
  ...shared,
  id: 'ha-arm',
  input: z.object({}).describe('Arm HA again, so that it restarts guests and fences nodes'),
  title: () => say('ha.arm'),
  checks: (_, readings) =>
    listChecks(
      // After a node's shutdown, arming is scheduled, and waits for the node's vote.
      commonChecks(readings).map((check) => (readings.quorate ? check : { ...check, passes: true as const })),
      (['starts', 'stops'] as const).flatMap((effect) => {
        const name = namesOf(readings.ha, guestsThatHa(readings.ha, effect))
        return name ? warn(effect, say(`ha.${effect}`, { name })) : []
      }),
      moveChecks(settle(readings.ha).moves),
    ),
  steps: (_, { mode }) => [haSwitchStep('arm', mode)],
  isNeedless: (_, { state }) => state === 'armed' || state === 'standby',
  impact: (_, { ha }) => ({
    ...noImpact,
    downtime:
      guestsThatHa(ha, 'stops').length > 0
        ? 'off'
        : settle(ha).moves.some(({ guest }) => guest.kind === 'lxc')
          ? 'restart'
          : 'none',
    says: say('setting.ha-costs'),
  }),
})

export const haDisarm = defineRunbook<{ mode: Mode }, Readings>({
  ...shared,
  id: 'ha-disarm',
  input: z.object({
    mode: choice(
      (['freeze', 'ignore'] as const).map((value) => ({ value, label: `ha.mode-${value}` })),
      { label: 'ha.mode' },
    ).default('freeze'),
  }),
  form: { title: 'ha.disarm' },
  title: () => say('ha.disarm'),
  checks: ({ mode }, readings) =>
    listChecks(
      commonChecks(readings),
      readings.ha.isDisarmed && readings.mode !== mode && block('mode', say('ha.other-mode')),
      warn('unprotected', say('ha.disarmed-lead')),
    ),
  steps: ({ mode }) => [haSwitchStep('disarm', mode)],
  impact: () => noImpact,
})
