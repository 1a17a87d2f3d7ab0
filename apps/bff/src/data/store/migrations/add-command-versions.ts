import { sql, type Kysely } from 'kysely'

/**
 * The dispatchers up to 0.22 by the start of their checksums, oldest first. Each names the commands whose source has not
 * changed from it to 0.23, where all have version 1.
 */
const dispatchers: readonly (readonly [digest: string, commands: string])[] = [
  [
    '00906e93a3d8',
    `guest-unlock container-unmount lock-holders path-types service-state guest-config-move service-log
    service-restart pvecm-status pvecm-nodes corosync-links pvecm-expected pvecm-delnode pvecm-updatecerts
    qdevice-setup qdevice-remove ghost-list ghost-remove ha-maintenance ghost-keys ghost-keys-remove corosync-read
    corosync-replace corosync-replace-local interfaces-read interfaces-append interfaces-hold interfaces-keep
    interfaces-return interfaces-held host-key known-host-key time-sources time-state apt-sources apt-sources-read
    apt-sources-replace packages-preview packages-upgrade packages-state snippet-read snippet-write snippet-remove
    zfs-snapshots temperatures dispatcher-digest`,
  ],
  ['5dd31468ac5b', ''],
  ['2b77b5211e07', ''],
  ['a0becf0a5265', ''],
  ['d7f4bac27c24', ''],
  ['68c41ac7be9b', ''],
  ['65629d7d89af', `space-report container-trim thin-pool-grow packages-clean`],
  ['137a2e3ae7aa', `zfs-scrub node-files`],
  ['bac4a4db39ed', `guest-inspection-enabled guest-updates-enabled`],
  ['6c282fa53b4b', ''],
  ['b76727089b1c', `zfs-damage`],
  ['87318f47adfb', `zfs-datasets`],
  ['77925d2c2553', `guest-tests-enabled node-attachments`],
  ['8089e9cf527f', ''],
  ['411c1aa5ba6c', `guest-applications-enabled`],
  [
    '57dd900b8dd0',
    `guest-inspection-run guest-inspection-attachments guest-tests-run guest-applications-list
    guest-applications-count guest-applications-health guest-applications-start guest-applications-state
    guest-applications-restart guest-updates-count guest-updates-health guest-updates-start guest-updates-state`,
  ],
]

/** These dispatchers report no versions. Any other one has none of today's commands. */
export async function addCommandVersions(db: Kysely<unknown>): Promise<void> {
  await sql`alter table channels add column command_versions text not null default '{}'`.execute(db)
  const versions: Record<string, number> = {}
  for (const [digest, commands] of dispatchers) {
    for (const name of commands.match(/\S+/g) ?? []) versions[name] = 1
    await sql`update channels set command_versions = ${JSON.stringify(versions)}
      where proven_digest like ${`${digest}%`}`.execute(db)
  }
}
