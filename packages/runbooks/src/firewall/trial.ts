import { pveshAct } from '../acts.ts'
import type { AutomaticRollback } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { datacenterTarget, readFirewallSection } from '../shared/firewall/read-config.ts'
import { listNames } from '../shared/list-names.ts'
import type { Step } from '../step.ts'
import { findObstacle } from './steps.ts'

const trialSec = 60
/** Each node applies the rules within 10 s, and corosync needs a few more to notice a loss. */
const appliedAfterSec = 15

/** The nodes that were online at the time of the plan, and those of them that Steward could connect to. */
export type TrialNodes = { online: readonly string[]; connectable: readonly string[] }

const setEnable = (enable: string) => pveshAct('PUT /cluster/firewall/options', { parameters: { enable } })
/** 0: off. 1: on. During a trial, the time at which it began. */
const readEnable = async (pve: PveReader) => (await pve.get('/cluster/firewall/options')).enable ?? 0
const digest = async (pve: PveReader) => (await readFirewallSection(pve, datacenterTarget, 'options')).digest
const ifExpired = async (pve: PveReader) => ((await readEnable(pve)) === 0 ? say('firewall.trial-over') : null)

async function verifyAccess(pve: PveReader, { online, connectable }: TrialNodes) {
  const began = await readEnable(pve)
  if (began === 0) return say('firewall.trial-over')
  const { time } = await pve.get('/nodes/{node}/time', { node: (await pve.cluster.ownName()) ?? online[0] ?? '' })
  if (time - began < appliedAfterSec) return say('firewall.trial-waiting')
  const [reached, nodes] = [await pve.firewall.connectableNodes(), await pve.cluster.nodes({ fresh: true })]
  const lost = online.filter(
    (name) =>
      (connectable.includes(name) && !reached.includes(name)) ||
      !nodes.some((node) => node.name === name && node.isMember),
  )
  return lost.length === 0 ? null : say('firewall.trial-cut', { names: listNames(lost) })
}

/** A retry would find the trial over, so the run ends instead of asking. */
export const trialRollback: AutomaticRollback = {
  says: say('firewall.trial-rollback'),
  onFailureOf: ['access', 'keep'],
  withinSec: 600,
}

/** With `enable=2`, each node turns its firewall off again after a minute, without quorum and without Steward. */
export const trialSteps = (nodes: TrialNodes): Step[] => [
  {
    id: 'trial',
    title: say('firewall.step-trial'),
    act: setEnable('2'),
    change: [{ what: 'enable', from: '0', to: '1' }],
    isAlreadyDone: async (pve) => (await readEnable(pve)) === 1,
    digest,
    guard: (pve) => findObstacle(pve, datacenterTarget, [{ section: 'options', from: {}, to: { enable: '1' } }]),
    verify: async (pve) => ((await readEnable(pve)) > 0 ? null : say('firewall.not-saved')),
    undo: {
      says: say('firewall.undo-enable'),
      act: () => setEnable('0'),
      verify: async (pve) => ((await readEnable(pve)) === 0 ? null : say('firewall.not-saved')),
      harmless: true,
    },
  },
  {
    id: 'access',
    title: say('firewall.step-access'),
    act: null,
    verify: (pve) => verifyAccess(pve, nodes),
    abortReason: ifExpired,
    waitSec: 30,
    undo: 'nothing-to-undo',
  },
  {
    id: 'keep',
    title: say('firewall.step-keep'),
    act: setEnable('1'),
    confirmation: {
      says: say('firewall.trial-question'),
      withinSec: trialSec,
      since: 'trial',
      over: async (pve) =>
        (await readEnable(pve)) === 0 ? { says: say('firewall.trial-over'), doubtful: false } : null,
    },
    isAlreadyDone: async (pve) => (await readEnable(pve)) === 1,
    digest,
    guard: ifExpired,
    verify: async (pve) => ((await readEnable(pve)) === 1 ? null : say('firewall.not-saved')),
    undo: 'nothing-to-undo',
  },
]
