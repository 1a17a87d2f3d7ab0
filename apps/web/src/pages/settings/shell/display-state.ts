import type { ChannelNode, ChannelState } from '@steward/contracts'
import type { StatusIconName, Tone } from '../../../ui/index.ts'

/** The shown state of a node: its own state, or the reason why the setup cannot continue. */
export type SshDisplayState = ChannelState | 'away' | 'key-refused'

export const sshStateIcons = {
  off: { mark: 'off', tone: 'plain' },
  unconfirmed: { mark: 'notice', tone: 'notice' },
  'host-key-changed': { mark: 'critical', tone: 'critical' },
  unproven: { mark: 'notice', tone: 'notice' },
  'not-proven': { mark: 'warn', tone: 'warn' },
  outdated: { mark: 'warn', tone: 'warn' },
  proven: { mark: 'ok', tone: 'plain' },
  away: { mark: 'unknown', tone: 'unknown' },
  'key-refused': { mark: 'warn', tone: 'warn' },
} as const satisfies Record<SshDisplayState, { mark: StatusIconName; tone: Tone }>

const kinds = ['unreachable', 'refused-address', 'key-refused', 'lost', 'timeout'] as const
export type SshProblem = { kind: (typeof kinds)[number] | null; message: string }

/**
 * Parses the server's "kind: message". The message comes from the node and is untrusted. A changed host key is a
 * separate state.
 */
export function parseSshProblem({ problem, state }: Pick<ChannelNode, 'problem' | 'state'>): SshProblem | null {
  if (problem === null || state === 'host-key-changed') return null
  const kind = kinds.find((word) => problem.startsWith(`${word}: `)) ?? null
  return { kind, message: kind === null ? problem : problem.slice(kind.length + 2) }
}

/** The display state of a node's SSH access. A verified node stays verified after one attempt without a response. */
export function sshDisplayStateOf(node: Pick<ChannelNode, 'state' | 'problem' | 'seenHostKey'>): SshDisplayState {
  const problem = parseSshProblem(node)
  const waits = node.state === 'unproven' || (node.state === 'unconfirmed' && node.seenHostKey === null)
  if (!problem || !waits) return node.state
  return problem.kind === 'key-refused' ? 'key-refused' : 'away'
}

export type SshSetupStep = 'address' | 'key' | 'install' | 'prove'
export const sshSetupSteps: readonly SshSetupStep[] = ['address', 'key', 'install', 'prove']

/** The steps that the user must act on now. Earlier ones are done, and later ones are not possible yet. */
export function currentSteps({
  state,
  seenHostKey,
}: Pick<ChannelNode, 'state' | 'seenHostKey'>): readonly SshSetupStep[] {
  switch (state) {
    case 'off':
      return ['address']
    case 'unconfirmed':
      return seenHostKey === null ? ['address'] : ['key']
    case 'host-key-changed':
      return ['key']
    case 'unproven':
    case 'not-proven':
    case 'outdated':
      return ['install', 'prove']
    case 'proven':
      return []
  }
}
