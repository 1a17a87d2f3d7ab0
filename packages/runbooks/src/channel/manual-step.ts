import type { ManualStep, TranslatableMessage } from '@steward/contracts'
import type { ManualAct, ManualCommands, ShellAct } from '../acts.ts'
import { say } from '../say.ts'
import { commandText } from './command-text.ts'
import type { ShellCommand } from './commands.ts'

/** Commands for the root shell of each of these nodes, in order. A line only runs if the one before has succeeded. */
export const onNodes = (nodes: readonly string[], lines: readonly string[]): ManualCommands => ({
  on: nodes.join(', '),
  nodes,
  lines,
})

/** Commands that change the cluster file system, which every node with quorum can do. */
export const onAnyNode = (lines: readonly string[]): ManualCommands => ({ on: 'PVE', nodes: 'any', lines })

/** What the page of a run shows while it waits for the user to carry out this act. */
export function describeManualAct(act: ShellAct | ManualAct): Pick<ManualStep, 'says' | 'risk' | 'commands'> {
  if (act.kind === 'person') return { says: act.says, risk: act.risk ?? null, commands: act.commands.flatMap(perShell) }
  return {
    says: null,
    risk: act.risk ?? riskOf(act.command),
    commands: [{ kind: 'node', node: act.node, line: commandText(act.command) }],
  }
}

function perShell({ on, nodes, lines }: ManualCommands): ManualStep['commands'] {
  if (nodes === undefined) return [{ kind: 'other', on, lines: [...lines] }]
  return (nodes === 'any' ? [null] : nodes).map((node) => ({ kind: 'node', node, line: lines.join(' && ') }))
}

function riskOf(command: ShellCommand): TranslatableMessage | null {
  switch (command.name) {
    case 'guest-config-move':
      return say('risk.runs-twice', { nodes: command.from, count: 1 })
    case 'pvecm-expected':
      return say('risk.split')
    case 'guest-unlock':
    case 'container-unmount':
      return say('risk.unlock')
    case 'pvecm-delnode':
      return say('remove.costs', { node: command.node })
    case 'ghost-remove':
      return say('risk.directory', { node: command.node })
    case 'corosync-replace':
    case 'corosync-replace-local':
      return say('corosync.costs')
    case 'qdevice-setup':
    case 'qdevice-remove':
      return say('risk.votes')
    case 'service-restart':
      return command.service === 'corosync' || command.service === 'pve-cluster' ? say('risk.restart') : null
    case 'interfaces-append':
      return say('risk.network')
    case 'packages-upgrade':
      return say('risk.upgrade')
    case 'ha-maintenance':
      return say('risk.ha-moves')
    default:
      return null
  }
}
