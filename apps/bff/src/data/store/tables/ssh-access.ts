import type { ChannelProbe, SshSetupAction } from '@steward/contracts'
import { z } from 'zod'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'
import { jsonSetting, type JsonSetting } from './settings.ts'

export type StoredSshAccess = {
  cluster: string
  node: string
  host: string
  port: number
  user: string
  hostKey: string | null
  seenHostKey: string | null
  provenAt: number | null
  provenDigest: string | null
  /** The version of each command of the dispatcher with `provenDigest`. */
  commandVersions: Readonly<Record<string, number>>
  probes: ChannelProbe[]
  problem: string | null
}
/** `privateKey` is sealed on disk and readable only in memory. */
export type SshKeyPair = { publicKey: string; privateKey: string }

/** By node: the installation or removal that it has missed. */
export type PostponedSshSetups = Readonly<Record<string, SshSetupAction>>

export type SshAccessStore = {
  postponed(cluster: string): JsonSetting<PostponedSshSetups>
  list(): Promise<StoredSshAccess[]>
  save(channel: StoredSshAccess): Promise<void>
  remove(cluster: string, node: string): Promise<void>
  key(): Promise<SshKeyPair | null>
  /** Stores the key unless one exists already, and returns the stored key. */
  keepKey(key: SshKeyPair): Promise<SshKeyPair>
}

const Probes = z.array(
  z.object({ what: z.string(), expects: z.enum(['works', 'refused']), ok: z.boolean(), words: z.string() }),
)
const Versions = z.record(z.string(), z.number())
const purpose = 'channel/key'

export function sshAccessStore(database: Database, seal: SecretCipher): SshAccessStore {
  async function key(): Promise<SshKeyPair | null> {
    const row = await database.selectFrom('channel_keys').selectAll().executeTakeFirst()
    return row ? { publicKey: row.public_key, privateKey: seal.open(row.private_key, purpose) } : null
  }
  return {
    key,
    postponed: (cluster) => jsonSetting(database, `ssh-postponed/${cluster}`),
    async keepKey(made) {
      const sealed = seal.seal(made.privateKey, purpose)
      await database
        .insertInto('channel_keys')
        .values({ id: 1, public_key: made.publicKey, private_key: sealed })
        .onConflict((conflict) => conflict.doNothing())
        .execute()
      return (await key()) ?? made
    },
    async list() {
      const rows = await database.selectFrom('channels').selectAll().orderBy('node').execute()
      return rows.map(({ host_key, seen_host_key, proven_at, proven_digest, command_versions, probes, ...row }) => ({
        ...row,
        hostKey: host_key,
        seenHostKey: seen_host_key,
        provenAt: proven_at,
        provenDigest: proven_digest,
        commandVersions: Versions.parse(JSON.parse(command_versions)),
        probes: Probes.parse(JSON.parse(probes)),
      }))
    },
    async save({ cluster, node, hostKey, seenHostKey, provenAt, provenDigest, commandVersions, probes, ...rest }) {
      const values = {
        ...rest,
        host_key: hostKey,
        seen_host_key: seenHostKey,
        proven_at: provenAt,
        proven_digest: provenDigest,
        command_versions: JSON.stringify(commandVersions),
        probes: JSON.stringify(probes),
      }
      await database
        .insertInto('channels')
        .values({ cluster, node, ...values })
        .onConflict((conflict) => conflict.columns(['cluster', 'node']).doUpdateSet(values))
        .execute()
    },
    async remove(cluster, node) {
      await database.deleteFrom('channels').where('cluster', '=', cluster).where('node', '=', node).execute()
    },
  }
}
