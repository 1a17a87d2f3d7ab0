import type { GuestKind, TranslatableMessage } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import type { Permission } from '../define-runbook.ts'
import { isAgentEnabled } from '../guest/config/agent.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { execPrivilege } from '../shared/guest/vm-privileges.ts'

export const execPermissions = (guest: Pick<GuestNow, 'kind' | 'vmid'> | null): Permission[] =>
  guest?.kind === 'qemu' ? [{ path: `/vms/${guest.vmid}`, ...execPrivilege }] : []

/** Why a guest is never updated this way, as far as its configuration tells. */
export function unsupportedReason(kind: GuestKind, config: ConfigValues): TranslatableMessage | null {
  if (kind === 'lxc') return 'entrypoint' in config ? say('guest-update.oci') : null
  return config['ostype']?.startsWith('w') ? say('guest-update.windows') : null
}

export const missingAgentReason = (kind: GuestKind, config: ConfigValues): TranslatableMessage | null =>
  kind === 'qemu' && !isAgentEnabled(config['agent']) ? say('guest-update.no-agent') : null

const switches = {
  packages: { query: 'guest-updates-enabled', off: 'guest-update.not-enabled' },
  applications: { query: 'guest-applications-enabled', off: 'application.not-enabled' },
} as const
type Switch = (typeof switches)[keyof typeof switches]

export const applicationObstacle = (guest: GuestNow, pve: PveReader): Promise<TranslatableMessage | null> =>
  accessObstacle(guest, pve, 'applications')

/** Why Steward cannot run the update script in a guest now; null if it can. */
export async function accessObstacle(
  guest: GuestNow,
  pve: PveReader,
  purpose: keyof typeof switches = 'packages',
): Promise<TranslatableMessage | null> {
  const { values } = await pve.guest.config(guest)
  const byConfig = unsupportedReason(guest.kind, values) ?? missingAgentReason(guest.kind, values)
  if (byConfig) return byConfig
  if (guest.status !== 'running' || (guest.qmp ?? 'running') !== 'running') return say('guest-update.not-running')
  if (guest.kind === 'lxc' && !pve.guestUpdate.mayEnterContainers) return say('guest-update.root-only')
  if (guest.kind === 'lxc') return containerObstacle(guest.node, switches[purpose], pve)
  const runs = await pve.guest.agentRuns(guest)
  // An agent that a backup has frozen answers like one that may not run commands.
  if (!runs && guest.lock !== null) return say('guest-update.waits-for-lock')
  return runs ? null : say(runs === null ? 'guest-update.agent-silent' : 'guest-update.agent-blocked')
}

async function containerObstacle(
  node: string,
  { query, off }: Switch,
  pve: PveReader,
): Promise<TranslatableMessage | null> {
  const enabled = await pve.node.runCommand({ name: query }, node)
  if (enabled) return enabled.output.trim() === 'yes' ? null : say(off, { node })
  // This command is sent to a dispatcher of any version, so an answer means that the other one is outdated.
  const hasSsh = (await pve.node.runCommand({ name: 'dispatcher-digest' }, node)) !== null
  return say(hasSsh ? 'guest-update.old-dispatcher' : 'guest-update.no-ssh', { node })
}
