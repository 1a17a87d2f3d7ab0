import {
  containerAccessKinds,
  type ChannelNode,
  type ContainerAccessChange,
  type NodeRow,
  type SshSetupAction,
  type SshSetupPlan,
} from '@steward/contracts'
import { buildInstallCommand, buildTerminalCommand } from '../install.ts'
import { featuresAddedSince } from './dispatcher-history.ts'

export type SetupRequest = {
  action?: SshSetupAction | undefined
  node?: string | undefined
  onlyOutdated?: boolean | undefined
  containerAccess?: ContainerAccessChange | undefined
}

export type SetupNode = Pick<ChannelNode, 'node' | 'host' | 'state' | 'problem'> &
  Pick<SshSetupPlan['nodes'][number], 'containerAccess'> & {
    nodeState: NodeRow['state']
    digest: string | null
    /** What the node has missed because it was offline. */
    postponed: SshSetupAction | null
  }

const allOff: ContainerAccessChange = Object.fromEntries(containerAccessKinds.map((kind) => [kind, false]))

const needs = (action: SshSetupAction, { state, problem }: SetupNode): boolean =>
  action === 'remove' ? state !== 'off' : state !== 'proven' || problem?.startsWith('key-refused') === true

/** Chooses the nodes of a set-up, and builds its command. `address` is Steward's own, as nodes reach it. */
export function planSetup(
  nodes: readonly SetupNode[],
  request: SetupRequest,
  { publicKey, address }: { publicKey: string; address: string | null },
): SshSetupPlan {
  const online = nodes.filter(({ nodeState }) => nodeState !== 'offline')
  const action = request.action ?? (online.some(({ postponed }) => postponed === 'remove') ? 'remove' : 'install')
  const changesSwitches = Object.keys(request.containerAccess ?? {}).length > 0
  // A removal also covers nodes without an entry, where an unfinished set-up may have left the key.
  const isForAll = request.action !== undefined || changesSwitches
  const targets =
    request.node === undefined
      ? online.filter((node) => (request.onlyOutdated ? node.state === 'outdated' : isForAll || needs(action, node)))
      : nodes.filter(({ node }) => node === request.node)
  // A switch that an earlier installation has left on must not pass for an empty checkbox.
  const isFirst = targets.every(({ state }) => state === 'off' || state === 'unconfirmed')
  const options = {
    action,
    nodes: targets.map(({ node }) => node),
    containerAccess: { ...(isFirst && allOff), ...request.containerAccess },
  }
  const terminal = targets.find(({ nodeState }) => nodeState !== 'cut-off') ?? targets[0]
  return {
    action,
    nodes: nodes.map((entry) => ({
      node: entry.node,
      host: entry.host,
      state: entry.state,
      isOffline: !online.includes(entry),
      isNeeded: needs(action, entry),
      isTarget: targets.includes(entry),
      containerAccess: entry.containerAccess,
    })),
    adds: featuresAddedSince(targets.filter(({ state }) => state === 'outdated').map(({ digest }) => digest)),
    terminal: terminal
      ? {
          node: terminal.node,
          command: buildTerminalCommand(publicKey, options),
          downloadCommand: address === null ? null : buildInstallCommand(publicKey, address, options),
        }
      : null,
  }
}
