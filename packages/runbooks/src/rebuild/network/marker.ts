import type { StoredSettings } from '@steward/pve-format'
import { withEdits } from '../../resource/entries.ts'

/** A new installation has no SSH access, so the timer looks for a line in the node's notes, which the API can remove. */
export const marker = 'steward-network-unconfirmed'

/** An earlier rebuild leaves the line behind if nobody has confirmed its network. */
export function withoutMarker(config: StoredSettings): StoredSettings {
  const { description } = config
  if (!description?.includes(marker)) return config
  const notes = description.replace(marker, '').trim()
  return withEdits(config, { description: notes === '' ? null : notes })
}
