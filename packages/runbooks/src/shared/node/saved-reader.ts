import { getOwnProperty, savedReplyKey, type SavedSettings } from '@steward/pve-format'
import type { PveReader } from '../../pve-reader.ts'
import { ReadRefused } from '../../reader/errors.ts'

/** Answers from a node's saved settings, and refuses what was not saved. */
export const savedReader = ({ replies }: SavedSettings): Pick<PveReader, 'get'> => ({
  async get(path, ...[args]) {
    const key = savedReplyKey(path, args)
    const reply = getOwnProperty(replies, key)
    if (reply === undefined) throw new ReadRefused(`${key} was not saved`)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- it was validated when it was read from PVE
    return reply as never
  },
})
