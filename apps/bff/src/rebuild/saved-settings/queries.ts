import type { SavedNodeSettings, SavedSettingsStatus } from '@steward/contracts'
import { maskGuestSecrets, maskPasswords } from '@steward/pve-format'
import type { CopyFilter } from '../../data/store/tables/saved-settings.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { Cluster } from '../../clusters/cluster.ts'

export async function savedSettingsStatus(
  { installations, record }: Cluster,
  node: string,
): Promise<Omit<SavedSettingsStatus, 'copy' | 'sshAccess'>> {
  const known = installations.of(node)
  const copies = await installations.copies.list(node)
  return {
    isPossible: record.reading === 'token',
    installation: known?.id ?? null,
    savedAt: copies.find(({ installation }) => installation === known?.id)?.savedAt ?? null,
    failure: known?.failure ?? null,
    withoutReport: known?.withoutReport ?? null,
    copies,
  }
}

/** A rebuild needs the guests' files as they were, but no page needs a password in them. */
export async function maskedSettings(
  { installations }: Cluster,
  node: string,
  filter: CopyFilter,
): Promise<SavedNodeSettings> {
  const settings = await installations.copies.newest(node, filter)
  if (!settings) throw new AppError('not-found', `There are no such saved settings of ${node}.`)
  const { digests: _digests, ...shown } = settings
  return JSON.parse(
    JSON.stringify(maskGuestSecrets(shown), (_key, value: unknown) =>
      typeof value === 'string' ? maskPasswords(value) : value,
    ),
  )
}
