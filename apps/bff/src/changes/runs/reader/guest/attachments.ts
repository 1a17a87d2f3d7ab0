import { judgeAttachmentTest, pathInsideOf, type AttachmentFacts } from '@steward/diagnostics'
import { groupRawLxcSettings, type GuestAttachments } from '@steward/pve-format'
import {
  parseGuestAttachments,
  parseMountedShares,
  queryNodeAttachments,
  sharesScript,
  type AttachmentTestRequest,
  type GuestLocation,
  type GuestReader,
  type ShellCommand,
} from '@steward/runbooks'
import { guestUsersOf } from '@steward/verdicts/attachments'
import { readAttachmentSources } from '../../../../health/symptoms/read-attachments.ts'
import { inspectVm } from '../../../../channel/inspect-guest.ts'
import { topologyIn } from '../dependencies.ts'
import type { ReaderContext } from '../reader-context.ts'
import type { ShellReads } from '../shell-reads.ts'

/** A guest's shares, directories and devices, as its own system sees them. */
export function attachmentReads(
  { uncachedApi, clock, cluster, user, clusterView, fetchData }: ReaderContext,
  shell: ShellReads,
): Pick<GuestReader, 'attachments' | 'mountedShares' | 'testAttachment'> {
  async function askVm(guest: GuestLocation, words: string[], script?: string): Promise<string> {
    const permissions = cluster.userAccess.get(user)?.permissions ?? {}
    const output = await inspectVm({ api: uncachedApi(), clock, guest, permissions }, words, script)
    return typeof output === 'string' ? output : ''
  }
  const inVm = async (guest: GuestLocation, words: string[]) => parseGuestAttachments(await askVm(guest, words))
  const inContainer = async ({ node }: GuestLocation, command: ShellCommand) =>
    parseGuestAttachments((await shell(command, node))?.output ?? '')
  const attachments: GuestReader['attachments'] = (guest) =>
    guest.kind === 'qemu'
      ? inVm(guest, ['attachments'])
      : inContainer(guest, { name: 'guest-inspection-attachments', vmid: guest.vmid })

  async function readFacts({ kind, node, vmid }: GuestLocation): Promise<AttachmentFacts | null> {
    const { lxc = [], ...values } = await fetchData(`${kind}Config`, { node, vmid, current: true })
    const topology = topologyIn(clusterView())
    const listed = topology?.guests.find((other) => other.vmid === vmid)
    if (!topology || !listed) return null
    const guest = { ...listed, node, config: { ...values, ...groupRawLxcSettings(lxc) } }
    const queryNode = (name: string, queries: readonly string[]) =>
      queryNodeAttachments(queries, (command) => shell(command, name))
    const sources = await readAttachmentSources(uncachedApi(), queryNode, {
      guest,
      topology: { ...topology, guests: [] },
    })
    return { ...sources, guest, topology }
  }

  /** Null if there is nothing to try, or the node does not allow it. */
  async function attempt(target: AttachmentTestRequest, facts: AttachmentFacts): Promise<GuestAttachments | null> {
    const { guest, uid } = facts
    const [{ key }, path] = [target, pathInsideOf(target, facts)]
    if (uid === undefined || path === undefined) return null
    if (guest.kind === 'qemu') return inVm(guest, ['access', String(uid), path])
    const isEnabled = (await shell({ name: 'guest-tests-enabled' }, guest.node))?.output.trim() === 'yes'
    return isEnabled && key !== undefined
      ? inContainer(guest, { name: 'guest-tests-run', vmid: guest.vmid, uid, key })
      : null
  }

  return {
    attachments,
    mountedShares: async (guest) => parseMountedShares(await askVm(guest, ['shares'], sharesScript)),
    async testAttachment(guest, request) {
      const known = await readFacts(guest)
      if (!known) return { verdict: 'unknown', path: null, cause: null, checks: [] }
      // A container's path is in its settings, so one call does both.
      const mayTryAtOnce = guest.kind === 'lxc' && request.uid !== undefined
      const tried = mayTryAtOnce ? await attempt(request, { ...known, uid: request.uid }) : null
      const seen = tried ?? (await attachments(guest)) ?? undefined
      const facts = {
        ...known,
        inside: seen,
        uid: request.uid ?? (seen && guestUsersOf(seen, known.guest.name)[0]?.uid),
      }
      const inside = (!mayTryAtOnce && seen && (await attempt(request, facts))) || seen
      return judgeAttachmentTest(request, { ...facts, inside })
    },
  }
}
