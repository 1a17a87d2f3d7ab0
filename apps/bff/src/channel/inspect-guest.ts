import type { GuestRow } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'
import type { GuestInspection } from '@steward/pve-format'
import { execPrivilege, parseGuestInspection } from '@steward/runbooks'
import { hasPrivilegeAt, type PermissionMap } from '../pve/permissions/visibility.ts'
import type { Clock } from '../runtime/clock.ts'
import { mayUseSsh } from '../users/access/actor.ts'
import type { SshAccessService } from './service.ts'
import { runScriptByAgent } from './agent-script.ts'
import { guestScript } from './guest-scripts.ts'

export type InspectionSkipped = {
  skipped:
    | 'no-permission'
    | 'no-agent'
    | 'needs-root'
    | 'needs-ssh'
    | 'needs-switch'
    | 'script-outdated'
    | 'unsupported'
    | 'failed'
}

export type InspectionRequest = {
  /** With the user's own credentials. */
  api: PveApi
  channel: Pick<SshAccessService, 'ask' | 'stateOn'>
  /** The cluster's ID. */
  cluster: string
  /** For an API token its whole ID, so that a token of root@pam gets no SSH access. */
  user: string
  permissions: PermissionMap
  clock: Clock
  guest: Pick<GuestRow, 'kind' | 'node' | 'vmid'>
  /** `HOST:PORT`. The dispatcher and the script refuse anything else. */
  internetTarget?: string | undefined
}

/** A healthy guest is done within a second or two, a silent DNS server takes four, and a silent share up to twenty more. */
const pollWaitsMs = [1000, 1500, 3000, 6500, 21_000]

/** Runs the read-only verb of the guest script in a running guest. */
export async function inspectGuest(request: InspectionRequest): Promise<GuestInspection | InspectionSkipped> {
  const output = await (request.guest.kind === 'qemu' ? inspectVm(request) : runInContainer(request))
  if (typeof output !== 'string') return output
  return parseGuestInspection(output, request.internetTarget) ?? { skipped: 'failed' }
}

/** Returns the script's output. */
export async function inspectVm(
  { api, clock, guest, permissions, internetTarget }: Omit<InspectionRequest, 'channel' | 'cluster' | 'user'>,
  words = internetTarget ? ['inspect', internetTarget] : ['inspect'],
  script = guestScript,
): Promise<string | InspectionSkipped> {
  const may = (privilege: string) => hasPrivilegeAt(permissions, `/vms/${guest.vmid}`, privilege)
  if (!may(execPrivilege.privilege) && !may(execPrivilege.or)) return { skipped: 'no-permission' }
  try {
    const call = { api: () => api, clock, words, script, withinSec: 45, waitMs: (poll: number) => pollWaitsMs[poll] }
    return (await runScriptByAgent(guest, call)) ?? { skipped: 'failed' }
  } catch (error) {
    // An expired sign-in concerns the whole request.
    if (!(error instanceof PveError) || error.status === 401) throw error
    return { skipped: reasonOf(error) }
  }
}

function reasonOf({ status, message }: PveError): InspectionSkipped['skipped'] {
  if (status === 403) return 'no-permission'
  if (/No QEMU guest agent|guest agent is not running/.test(message)) return 'no-agent'
  // 596: there is no /bin/sh, as on Windows (docs/dev/pve-behaviour.md §9.5).
  return status === 596 || /has been disabled|Failed to execute/.test(message) ? 'unsupported' : 'failed'
}

async function runInContainer({
  channel,
  cluster,
  user,
  guest: { node, vmid },
  internetTarget,
}: InspectionRequest): Promise<string | InspectionSkipped> {
  if (!mayUseSsh(user)) return { skipped: 'needs-root' }
  const state = await channel.stateOn(cluster, node)
  if (state !== 'proven' && state !== 'outdated') return { skipped: 'needs-ssh' }
  // Asked first, because the node logs each refused command as a warning.
  const enabled = await channel.ask(cluster, node, { name: 'guest-inspection-enabled' })
  const unanswered = { skipped: state === 'outdated' ? 'script-outdated' : 'failed' } as const
  if (!enabled) return unanswered
  if (enabled.output.trim() !== 'yes') return { skipped: 'needs-switch' }
  const ended = await channel.ask(cluster, node, {
    name: 'guest-inspection-run',
    vmid,
    ...(internetTarget && { target: internetTarget }),
  })
  if (!ended) return unanswered
  if (ended.cut) return { skipped: 'failed' }
  // An application's image may have no shell.
  return ended.status !== 0 && ended.output.includes('Failed to exec') ? { skipped: 'unsupported' } : ended.output
}
