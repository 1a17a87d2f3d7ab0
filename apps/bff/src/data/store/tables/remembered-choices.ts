import type { RememberedChoices } from '@steward/contracts'
import { sql } from 'kysely'
import type { Database } from '../database.ts'
import type { DraftOwner } from './drafts.ts'
import { jsonSetting } from './settings.ts'

/** SSH keys and the mirror that forms suggest, each private to its user. */
export type ChoiceStore = {
  read(owner: DraftOwner): Promise<RememberedChoices>
  change(owner: DraftOwner, change: ChoiceChange): Promise<RememberedChoices>
  forget(cluster: string): Promise<void>
}
type ChoiceChange = {
  usedKeys?: readonly string[] | undefined
  forgetKey?: string | undefined
  mirror?: string | undefined
  mirrorUrl?: string | undefined
}

const maxKeys = 50
const prefixOf = (cluster: string): string => `choices:${cluster}:`

export function choiceStore(database: Database): ChoiceStore {
  const settingOf = ({ cluster, user }: DraftOwner) =>
    jsonSetting<RememberedChoices>(database, prefixOf(cluster) + user)
  const read = async (owner: DraftOwner) =>
    (await settingOf(owner).read()) ?? { keys: [], mirror: null, mirrorUrl: null }
  return {
    read,
    async change(owner, { usedKeys = [], forgetKey, mirror, mirrorUrl }) {
      const before = await read(owner)
      const lines = new Set([...usedKeys, ...before.keys.map(({ line }) => line)])
      const keys =
        usedKeys.length === 0
          ? before.keys
          : [...lines].map((line) => ({ line, isPreselected: usedKeys.includes(line) }))
      const after = {
        keys: keys.filter(({ line }) => line !== forgetKey).slice(0, maxKeys),
        mirror: mirror ?? before.mirror,
        mirrorUrl: mirrorUrl ?? before.mirrorUrl,
      }
      await settingOf(owner).save(after)
      return after
    },
    async forget(cluster) {
      await sql`delete from settings where instr(key, ${prefixOf(cluster)}) = 1`.execute(database)
    },
  }
}
