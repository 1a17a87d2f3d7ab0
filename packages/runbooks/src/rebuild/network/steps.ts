import { pveshAct, type PveAct, type UnconnectedPve } from '../../acts.ts'
import { onNodes } from '../../channel/manual-step.ts'
import { provenByReceipt } from '../../channel/receipt.ts'
import { rollbackAfterSec, rollbackDoneSec } from '../../network/rollback.ts'
import type { PveReader } from '../../pve-reader.ts'
import { interfaceChangeStep } from '../../revert/network.ts'
import { say } from '../../say.ts'
import { findInterface, reloadNetwork } from '../../shared/node/network.ts'
import { redirectStep } from '../../shared/redirect-step.ts'
import { receiptCommand, shellLine } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { touched } from '../../touched.ts'
import { marker } from './marker.ts'
import { lastChanges, type NetworkPlan } from './read.ts'

const file = '/etc/network/interfaces'
const copy = `${file}.before-rebuild`
const rollBack = [`cp ${copy} ${file}`, 'ifreload -a']
/** Leaves time for a confirmation in the last second to reach the node. */
const timerSec = rollbackAfterSec + 15

/** The time starts when PVE applies the pending file, however long Steward takes until then. */
const timerScript = [
  `while test -e ${file}.new; do sleep 1; done`,
  `sleep ${timerSec}`,
  `if grep -q ${marker} /etc/pve/local/config; then ${rollBack.join(' && ')}; fi`,
].join('; ')

const isMarked = async (node: string, pve: PveReader): Promise<boolean> =>
  (await pve.get('/nodes/{node}/config', { node })).description?.includes(marker) ?? false

const writeNotes = (node: string, description: string): PveAct =>
  pveshAct('PUT /nodes/{node}/config', {
    path: { node },
    parameters: description === '' ? { delete: 'description' } : { description },
  })

type Trial = { node: string; notes: string; isApplied: (pve: PveReader) => Promise<boolean> }

/** The notes are written back as they were planned, which would lose an edit. */
async function hasPlannedNotes({ node, notes }: Trial, pve: PveReader): Promise<boolean> {
  const { description = '' } = await pve.get('/nodes/{node}/config', { node })
  return description.replace(marker, '').trim() === notes
}

const guardNotes = (trial: Trial) => async (pve: PveReader) =>
  (await hasPlannedNotes(trial, pve)) ? null : say('config.changed')

function timerSteps(trial: Trial, joining: UnconnectedPve | null): Step[] {
  const { node, notes, isApplied } = trial
  const lines = [
    `cp ${file} ${copy}`,
    shellLine(['systemd-run', '-p', 'KillMode=process', 'sh', '-c', timerScript]),
    receiptCommand('rebuild-timer'),
  ]
  return [
    {
      id: 'mark',
      title: say('rebuild.step-mark'),
      act: writeNotes(node, `${notes}\n${marker}`.trim()),
      isAlreadyDone: isApplied,
      guard: guardNotes(trial),
      verify: async (pve) => ((await isMarked(node, pve)) ? null : say('config.not-so', { keys: 'description' })),
      undo: 'nothing-to-undo',
    },
    {
      id: 'timer',
      title: say('rebuild.step-timer', { node }),
      act: {
        kind: 'person',
        touches: [touched.node(node, 'network')],
        noEffects: 'only sets the rollback timer',
        says: say('rebuild.timer-says', { seconds: rollbackAfterSec }),
        // Steward's terminal only reaches members of the cluster.
        commands: [joining ? { on: `root@${joining.address}`, lines: [lines.join(' && ')] } : onNodes([node], lines)],
      },
      isAlreadyDone: isApplied,
      ...provenByReceipt(node, 'rebuild-timer'),
      undo: 'nothing-to-undo',
    },
  ]
}

function keepStep(trial: Trial): Step {
  const { node, notes, isApplied } = trial
  const returned = say('rebuild.network-returned', { node })
  const isKept = async (pve: PveReader) => !(await isMarked(node, pve)) && isApplied(pve)
  return {
    id: 'keep',
    title: say('network.keep-step', { node }),
    act: writeNotes(node, notes),
    confirmation: {
      says: say('network.keep-ask', { node }),
      withinSec: rollbackAfterSec,
      since: 'apply',
      unreachable: say('network.keep-unreachable', { node }),
      over: async (pve) => ((await isApplied(pve)) ? null : { says: returned, doubtful: false }),
    },
    isAlreadyDone: isKept,
    guard: async (pve) => ((await hasPlannedNotes(trial, pve)) ? null : say('rebuild.notes-edited', { node })),
    verify: async (pve) => ((await isKept(pve)) ? null : say('network.not-kept', { node })),
    undo: 'nothing-to-undo',
  }
}

function applyStep(trial: Trial, { changes, needsTimer }: NetworkPlan): Step {
  const { node, isApplied } = trial
  const mayDisconnect = {
    says: say('network.cut-off', { node }),
    back: { says: say('network.way-back-held', { node }), commands: rollBack },
  }
  return {
    id: 'apply',
    title: say('network.apply-step'),
    act: { ...reloadNetwork(node), ...(needsTimer && { mayDisconnect }) },
    ...(needsTimer && { guard: guardNotes(trial) }),
    provenByTask: true,
    async verify(pve) {
      if (!(await isApplied(pve))) return say('network.not-applied', { node })
      const now = await pve.node.network(node)
      const down = changes.filter(({ name, to }) => to?.settings['autostart'] && !findInterface(name, now)?.active)
      return down.length === 0
        ? null
        : say('network.not-active', { node, names: down.map(({ name }) => name).join(', ') })
    },
    abortReason: async (pve) =>
      needsTimer && !(await isApplied(pve)) ? say('rebuild.network-returned', { node }) : null,
    waitSec: needsTimer ? rollbackDoneSec : 60,
    undo: 'nothing-to-undo',
  }
}

/** A node that was joined by hand meanwhile has another certificate, so the run would wait for it forever. */
function beforeJoin(node: string, step: Step): Step {
  async function joinedCluster(pve: PveReader) {
    const cluster = await pve.cluster.membership()
    return cluster?.members.some(({ name, online }) => name === node && online) ? cluster.name : null
  }
  return {
    ...step,
    isAlreadyDone: async (pve) => (await joinedCluster(pve)) === null && ((await step.isAlreadyDone?.(pve)) ?? false),
    async guard(pve) {
      const cluster = await joinedCluster(pve)
      return cluster === null ? ((await step.guard?.(pve)) ?? null) : say('cluster.member', { node, cluster })
    },
  }
}

export function networkSteps(node: string, plan: NetworkPlan, joining: UnconnectedPve | null): Step[] {
  if (!plan.applies) return []
  const last = lastChanges(plan.changes)
  async function isSaved(pve: PveReader, changes = last) {
    for (const change of changes)
      if (await interfaceChangeStep(node, change, plan.present).verify(pve, null)) return false
    return true
  }
  const saves = plan.changes.map((change): Step => ({
    ...interfaceChangeStep(node, change, plan.present),
    id: `${last.includes(change) ? 'save' : 'release'}-${change.name}`,
    isAlreadyDone: async (pve) => (await isSaved(pve, [change])) || isSaved(pve),
  }))
  async function isApplied(pve: PveReader) {
    const now = await pve.node.network(node)
    if (!(await isSaved(pve))) return false
    // Changes that were already pending, or applied but not confirmed, are among these.
    const others = plan.present.interfaces.filter(({ name }) => !plan.changes.some((change) => change.name === name))
    const isSame = others.every(({ name, settings }) =>
      Object.entries(settings).every(([key, value]) => findInterface(name, now)?.settings[key] === value),
    )
    return now.changes === null && (isSame || (plan.present.changes === null && plan.changes.length > 0))
  }
  const trial = { node, notes: plan.nodeNotes.replace(marker, '').trim(), isApplied }
  const apply = applyStep(trial, plan)
  const steps = [...saves, ...(plan.needsTimer ? [...timerSteps(trial, joining), apply, keepStep(trial)] : [apply])]
  return joining ? steps.map((step) => beforeJoin(node, redirectStep(step, { stranger: joining }))) : steps
}
