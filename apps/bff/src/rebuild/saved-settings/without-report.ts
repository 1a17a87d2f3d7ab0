import { PveError } from '@steward/pve-client'
import { guestConfigPath, type NodeReport, type SavedGuest, type SavedSettings } from '@steward/pve-format'
import type { PveReader } from '@steward/runbooks'
import { CallPausedError } from '../../pve/readers/scheduler/hang-guard.ts'
import { readGuestFile } from '../installations/guest-file.ts'
import type { SecretsReaderOf } from '../installations/secrets.ts'

type Reader = Pick<PveReader, 'get'>

/** The report is PVE's heaviest call, and PVE ends it after 30 s. The node may well answer lighter ones. */
export const isReportTooHeavy = (error: unknown): boolean =>
  error instanceof CallPausedError ||
  (error instanceof PveError && ['timeout', 'node-unreachable', 'reset', 'too-large'].includes(error.kind))

export const withoutGuestFiles = (files: NodeReport['files']): Record<string, string> =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !/^\/etc\/pve\/(?:lxc|qemu-server)\//.test(path)))

type Sources = {
  node: string
  guests: readonly SavedGuest[]
  earlier: SavedSettings | null
  secretsReaderOf: SecretsReaderOf
}

/** What single calls can tell of the report's content. The rest keeps its earlier value. */
export async function readWithoutReport(
  pve: Reader,
  { node, guests, earlier, secretsReaderOf }: Sources,
): Promise<NodeReport> {
  const files = withoutGuestFiles(earlier?.files ?? {})
  files['/etc/hosts'] = (await pve.get('/nodes/{node}/hosts', { node })).data
  for (const guest of guests) {
    const path = guestConfigPath(guest)
    const privileged = secretsReaderOf(guest)
    const known = { earlier: earlier?.files[path], seesSecrets: privileged !== null }
    files[path] = await readGuestFile(privileged ?? pve, { ...guest, node }, known)
  }
  return { files, outputs: earlier?.outputs ?? {}, failed: [] }
}
