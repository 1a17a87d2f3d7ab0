import {
  commandInput,
  commandOutputBytes,
  commandTimeoutSec,
  dispatcherArguments,
  type ShellCommand,
} from '@steward/runbooks'
import type { SshAccessStore, SshKeyPair, StoredSshAccess } from '../data/store/tables/ssh-access.ts'
import { AppError } from '../runtime/app-error.ts'
import { isCommandAvailable } from './command-versions.ts'
import type { SshResult, SshTarget } from './ssh.ts'
import { SshFailure } from './ssh-failure.ts'
import { failureFields, isUsable } from './stored-access.ts'

/** Loaded lazily, because most installations never use SSH and the library takes several megabytes. */
export const ssh = () => import('./lazy-ssh.ts')

/** Signs in to nodes with Steward's key, and stores why a connection has failed. */
export function createSshConnector(store: SshAccessStore) {
  let held: SshKeyPair | null = null
  /** Returns Steward's key pair, and creates it on first use. The private key never leaves this server. */
  async function ownKey(): Promise<SshKeyPair> {
    held ??= (await store.key()) ?? (await store.keepKey((await ssh()).makeKeyPair('steward')))
    return held
  }

  async function find(cluster: string, node: string): Promise<StoredSshAccess | null> {
    return (await store.list()).find((channel) => channel.cluster === cluster && channel.node === node) ?? null
  }

  const targetOf = async ({ host, port, user, hostKey }: StoredSshAccess): Promise<SshTarget> => {
    if (hostKey === null) throw new AppError('channel-unconfirmed', 'Confirm the key of the SSH server first.')
    return { host, port, user, hostKey, privateKey: (await ownKey()).privateKey }
  }

  /** Returns null if the node's SSH access is untested, or if its dispatcher has another version of the command. */
  async function runListed(
    cluster: string,
    node: string,
    command: ShellCommand,
    isAvailable = isCommandAvailable,
  ): Promise<SshResult | SshFailure | null> {
    const channel = await find(cluster, node)
    if (!channel || !isUsable(channel) || !isAvailable(command.name, channel.commandVersions)) return null
    try {
      const options = {
        input: commandInput(command),
        timeoutMs: commandTimeoutSec(command) * 1000,
        keptBytes: commandOutputBytes(command),
      }
      return await (await ssh()).runOverSsh(await targetOf(channel), dispatcherArguments(command).join(' '), options)
    } catch (error) {
      if (!(error instanceof SshFailure)) throw error
      await saveResult(channel, failureFields(error))
      return error
    }
  }

  /** A connection can last minutes. Its result is dropped if the access was removed or replaced meanwhile. */
  async function saveResult(used: StoredSshAccess, result: Partial<StoredSshAccess>): Promise<void> {
    const current = await find(used.cluster, used.node)
    if (current?.host === used.host && current.port === used.port && current.hostKey === used.hostKey)
      await store.save({ ...current, ...result })
  }

  const publicKey = async () => (held ?? (await store.key()))?.publicKey ?? null
  return { ownKey, publicKey, find, targetOf, runListed, saveResult }
}
