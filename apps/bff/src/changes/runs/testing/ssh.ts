import { currentVersions } from '../../../channel/command-versions.ts'
import { dispatcherDigest } from '../../../channel/dispatcher.ts'
import { openDatabase } from '../../../data/store/database.ts'
import { loadSecretCipher } from '../../../data/store/secret-cipher.ts'
import { sshAccessStore } from '../../../data/store/tables/ssh-access.ts'
import { unixSeconds } from '../../../runtime/clock.ts'
import { cluster, type RunWorld } from './world.ts'

/**
 * Gives Steward SSH access to these nodes, by default to all. The access is stored as verified, because verifying it
 * takes thirty commands for each node. `channel/channel.slow.test.ts` does that.
 */
export async function setUpSsh({ root, simulator, steward }: RunWorld, ...names: readonly string[]): Promise<void> {
  const database = await openDatabase(steward.dataDir)
  try {
    const store = sshAccessStore(database, loadSecretCipher(steward.dataDir, null))
    for (const { name: node, sshPort } of simulator.nodes) {
      if (names.length > 0 && !names.includes(node)) continue
      await root.call('setUpChannel', { params: { cluster, node }, body: { host: '127.0.0.1', port: sshPort ?? 0 } })
      const access = (await store.list()).find((stored) => stored.cluster === cluster && stored.node === node)
      if (!access?.seenHostKey) throw new Error(`${node} has shown no host key: ${access?.problem}`)
      await store.save({
        ...access,
        hostKey: access.seenHostKey,
        provenAt: unixSeconds(steward.clock),
        provenDigest: dispatcherDigest,
        commandVersions: currentVersions,
      })
    }
  } finally {
    await database.destroy()
  }
}
