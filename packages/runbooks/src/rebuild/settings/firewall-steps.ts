import { isSwitchOn } from '@steward/verdicts/firewall'
import { writeSteps } from '../../firewall/steps.ts'
import { trialSteps } from '../../firewall/trial.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { datacenterTarget, readFirewallConfig } from '../../shared/firewall/read-config.ts'
import type { Step } from '../../step.ts'
import { ofGuest } from '../guests/guest-step.ts'
import { countDone, enabling, writesFromEmpty, type FirewallPlan, type ScopePlan } from './firewall.ts'

function scopeSteps({ target, config, done }: ScopePlan, isEnabled: boolean): Step[] {
  if (done === null) return []
  const writes = writesFromEmpty(config)
  const readDone = async (pve: PveReader) => countDone(target, config, await readFirewallConfig(pve, target))
  const { vmid } = target.values
  // A restore brings the rules of its backup along, which are then left alone.
  const ifOther = vmid === undefined ? 0 : writes.length
  const steps = writeSteps(target, writes.slice(done)).map((step, index) => ({
    ...step,
    isAlreadyDone: async (pve: PveReader) => ((await readDone(pve)) ?? ifOther) > done + index,
  }))
  if (vmid === undefined) return steps.map((step) => ({ ...step, id: `${target.scope.split('/')[0]}-${step.id}` }))
  const compare: Step = {
    id: 'compare',
    title: say('rebuild.step-rules', { name: target.name }),
    act: null,
    verify: async (pve) =>
      (await readDone(pve)) === writes.length ? null : say('rebuild.other-rules', { name: target.name }),
    optional: !isEnabled || !isSwitchOn(target.scope, config),
    waitSec: 0,
    undo: 'nothing-to-undo',
  }
  return ofGuest({ vmid: Number(vmid) }, [...steps, compare])
}

function enableSteps(node: string, { enables, canTestAccess }: FirewallPlan): Step[] {
  if (enables !== 'trial') return enables ? writeSteps(datacenterTarget, [enabling]) : []
  if (!canTestAccess) return trialSteps({ online: [node], connectable: [] })
  // After hours of restores the user may be away. These rules have worked before, and Steward tests its own access.
  return trialSteps({ online: [node], connectable: [node] }).map(({ confirmation: _confirmation, ...step }) => step)
}

const serviceStep = (node: string): Step => ({
  id: 'service',
  title: say('rebuild.step-firewall', { node }),
  act: null,
  async verify(pve) {
    const isOn = (await pve.get('/cluster/firewall/options')).enable === 1
    return isOn && (await pve.node.service(node, 'pve-firewall')) === 'running'
      ? null
      : say('rebuild.no-firewall', { node })
  },
  undo: 'nothing-to-undo',
})

export const firewallSteps = (node: string, plan: FirewallPlan): Step[] => [
  ...plan.scopes.flatMap((scope) => scopeSteps(scope, plan.isEnabled)),
  ...enableSteps(node, plan),
  ...(plan.isEnabled ? [serviceStep(node)] : []),
]
