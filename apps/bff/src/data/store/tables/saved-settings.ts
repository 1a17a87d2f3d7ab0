import { gunzipSync, gzipSync } from 'node:zlib'
import type { SavedCopy, SaveFailure } from '@steward/contracts'
import type { LostDisks, SavedGuest, SavedSettings } from '@steward/pve-format'
import { daySec } from '../../../runtime/clock.ts'
import type { Database } from '../database.ts'
import type { SecretCipher } from '../secret-cipher.ts'
import { jsonSetting, type JsonSetting } from './settings.ts'

/** Identifies a PVE installation. A field is null if PVE did not report it. */
export type InstallationMarks = {
  authority: string | null
  certificate: string | null
  serverId: string | null
  /** A hash of the reading token that it accepted. */
  token: string
  isMember: boolean
}

export type NodeInstallation = {
  node: string
  id: string
  marks: InstallationMarks
  /** When Steward first saw it. */
  since: number
  /** Since when another installation answers at the node's address, which Steward cannot read yet. */
  sightedAt: number | null
  /** The installation that a rebuild brings back. */
  former: string | null
  needsRebuild: boolean
  lostDisks?: readonly LostDisks[]
  /** The time of the reinstallation for which schedules have been paused. */
  schedulesPausedFor?: number | undefined
  /** Hashes of the reading tokens that ended with former installations. */
  formerTokens?: readonly string[]
  /** When a run has changed its disks, if no save has begun since. */
  outdatedAt?: number | undefined
  savedAt: number | null
  /** Of the last copy. */
  withoutReport?: SavedSettings['withoutReport'] | undefined
  /** The guests whose secrets the last save could not read, because no user who may was signed in. */
  unreadSecrets?: readonly Pick<SavedGuest, 'kind' | 'vmid'>[] | undefined
  /** The VMIDs in the last copy. */
  guests: readonly number[]
  failure: SaveFailure | null
}

export type CopyFilter = { installation?: string | undefined; savedAt?: number | undefined }

/** The saved settings of one cluster. */
export type SavedSettingsStore = {
  installations: JsonSetting<NodeInstallation[]>
  /** Newest first. */
  list(node: string): Promise<SavedCopy[]>
  newest(node: string, filter: CopyFilter): Promise<SavedSettings | null>
  /** Only replaces copies of the same installation, so those of a former one stay for good. */
  add(settings: SavedSettings): Promise<void>
}

const daysKept = 5

export function savedSettingsStore(database: Database, seal: SecretCipher, cluster: string): SavedSettingsStore {
  const purpose = (node: string, { installation, savedAt }: SavedCopy) =>
    `saved-settings/${cluster}/${node}/${installation}/${savedAt}`
  const copiesOf = (node: string, source: Database = database) =>
    source
      .selectFrom('saved_settings')
      .select(['installation', 'saved_at as savedAt'])
      .where((where) => where.and({ cluster, node }))
      .orderBy('id', 'desc')
  return {
    installations: jsonSetting(database, `installations/${cluster}`),
    list: (node) => copiesOf(node).execute(),
    async newest(node, { installation, savedAt }) {
      let query = copiesOf(node).select('sealed').limit(1)
      if (installation !== undefined) query = query.where('installation', '=', installation)
      if (savedAt !== undefined) query = query.where('saved_at', '=', savedAt)
      const row = await query.executeTakeFirst()
      if (!row) return null
      return JSON.parse(gunzipSync(Buffer.from(seal.open(row.sealed, purpose(node, row)), 'base64')).toString())
    },
    async add(settings) {
      const { node, installation, savedAt } = settings
      const sealed = seal.seal(gzipSync(JSON.stringify(settings)).toString('base64'), purpose(node, settings))
      await database.transaction().execute(async (transaction) => {
        await transaction
          .insertInto('saved_settings')
          .values({ cluster, node, installation, saved_at: savedAt, sealed })
          .execute()
        const copies = await copiesOf(node, transaction).select('id').where('installation', '=', installation).execute()
        const days = [...Map.groupBy(copies, (copy) => Math.floor(copy.savedAt / daySec)).values()]
        const surplus = days.flatMap((day, index) => day.slice(index < daysKept ? 1 : 0)).map(({ id }) => id)
        await transaction.deleteFrom('saved_settings').where('id', 'in', surplus).execute()
      })
    },
  }
}
