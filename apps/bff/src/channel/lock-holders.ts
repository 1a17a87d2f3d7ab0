import type { GuestRow } from '@steward/contracts'
import type { LockHolder } from '@steward/diagnostics'
import type { SshAccessService } from './service.ts'

/** Queries a node over SSH for the processes that hold a guest's lock file. Returns null if that is not possible. */
export async function queryLockHolders(
  channel: Pick<SshAccessService, 'ask'>,
  cluster: string,
  { node, kind, vmid }: Pick<GuestRow, 'node' | 'kind' | 'vmid'>,
): Promise<readonly LockHolder[] | null> {
  const answer = await channel.ask(cluster, node, { name: 'lock-holders', kind, vmid })
  return answer?.status === 0 ? parseLockHolders(answer.output) : null
}

/** Parses lines such as `899 task UPID:pve1:`. */
export const parseLockHolders = (output: string): LockHolder[] =>
  output.split('\n').flatMap((line) => {
    const [, pid, command] = /^(\d+) (.+)$/.exec(line) ?? []
    return pid && command ? [{ pid: Number(pid), command: command.trim() }] : []
  })
