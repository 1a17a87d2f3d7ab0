import type { CommandOutput, RunRecord, ShellCommand } from '@steward/runbooks'
import type { SshAccessService } from '../../../channel/service.ts'
import { mayUseSsh, mayUseSshOn, ownerOf } from '../../../users/access/actor.ts'

/** Runs a read-only command on a node and returns its output; null if the node has no SSH access or did not respond. */
export type ShellReads = (command: ShellCommand, node?: string) => Promise<CommandOutput | null>

type RequestOptions = { channel: Pick<SshAccessService, 'ask' | 'provenNodes'>; cluster: string } & Pick<
  RunRecord,
  'user' | 'actor'
>

/** Without the list, a schedule of snapshots would try to delete one with a hold, and PVE would leave its guest locked. */
const mayScheduleList = ({ actor }: Pick<RunRecord, 'actor'>, { name }: ShellCommand): boolean =>
  name === 'zfs-datasets' && actor.kind === 'token' && actor.scope === 'all' && mayUseSsh(actor.owner ?? '')

/** Read-only commands for users who may use SSH access. Without a given node, the first one that responds is used. */
export const shellReads =
  ({ channel, cluster, ...run }: RequestOptions): ShellReads =>
  async (command, node) => {
    if (!mayUseSsh(ownerOf(run))) return null
    const isAllowed = (candidate: string) => mayUseSshOn(run, candidate) || mayScheduleList(run, command)
    const proven = new Set((await channel.provenNodes(cluster)).keys().filter(isAllowed))
    for (const other of node === undefined ? proven : [node]) {
      const end = proven.has(other) ? await channel.ask(cluster, other, command) : null
      if (end && !end.cut) return { node: other, status: end.status, output: end.output, digest: end.digest }
    }
    return null
  }
