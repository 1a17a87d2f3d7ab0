import { createHash } from 'node:crypto'
import { PveError } from '@steward/pve-client'
import { guestConfigPath, type NodeReport, type SavedGuest, type SavedSettings } from '@steward/pve-format'
import type { PveReader } from '@steward/runbooks'
import { CallPausedError } from '../readers/scheduler/hang-guard.ts'

type Reader = Pick<PveReader, 'get'>
type Config = Readonly<Record<string, unknown>>

/** The report is PVE's heaviest call, and PVE ends it after 30 s. The node may well answer lighter ones. */
export const isReportTooHeavy = (error: unknown): boolean =>
  error instanceof CallPausedError ||
  (error instanceof PveError && ['timeout', 'node-unreachable', 'reset', 'too-large'].includes(error.kind))

/** In a guest's file, notes are comments in which all but plain ASCII is percent-encoded. */
const printNotes = (notes: string): string[] =>
  notes
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => `#${line.toWellFormed().replaceAll(/[^ -~]+|[%:]/g, encodeURIComponent)}`)

/** The API hides the cloud-init password, and its placeholder must not become the password. */
function printSection({ description, lxc, digest: _digest, cipassword: _hidden, ...values }: Config): string {
  const raw: unknown[] = Array.isArray(lxc) ? lxc : []
  const pairs = [...Object.entries(values).toSorted(([a], [b]) => (a < b ? -1 : 1)), ...raw.filter(Array.isArray)]
  const notes = typeof description === 'string' && description !== '' ? printNotes(description) : []
  return [...notes, ...pairs.map((pair) => pair.join(': '))].map((line) => `${line}\n`).join('')
}

/** PVE's digest is the SHA-1 of the file, so an earlier copy with this digest is exact. */
const digestOf = (file: string): string => createHash('sha1').update(file, 'latin1').digest('hex')

export async function readGuestFile(
  pve: Reader,
  { node, kind, vmid }: Pick<SavedGuest, 'kind' | 'vmid'> & { node: string },
  earlier: string | undefined,
): Promise<{ file: string; lacksPassword: boolean }> {
  const path = `/nodes/{node}/${kind}/{vmid}` as const
  const config: Config = await pve.get(`${path}/config`, { node, vmid, current: true })
  if (earlier !== undefined && digestOf(earlier) === config['digest']) return { file: earlier, lacksPassword: false }
  const sections = [printSection(config)]
  for (const { name: snapshot } of await pve.get(`${path}/snapshot`, { node, vmid }))
    if (snapshot !== 'current')
      sections.push(`[${snapshot}]\n${printSection(await pve.get(`${path}/config`, { node, vmid, snapshot }))}`)
  return { file: sections.join('\n'), lacksPassword: 'cipassword' in config }
}

export const withoutGuestFiles = (files: NodeReport['files']): Record<string, string> =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !/^\/etc\/pve\/(?:lxc|qemu-server)\//.test(path)))

/** What single calls can tell of the report's content. The rest keeps its earlier value. */
export async function readWithoutReport(
  pve: Reader,
  { node, guests, earlier }: { node: string; guests: readonly SavedGuest[]; earlier: SavedSettings | null },
): Promise<NodeReport> {
  const files = withoutGuestFiles(earlier?.files ?? {})
  const failed: string[] = []
  files['/etc/hosts'] = (await pve.get('/nodes/{node}/hosts', { node })).data
  for (const guest of guests) {
    const path = guestConfigPath(guest)
    const { file, lacksPassword } = await readGuestFile(pve, { ...guest, node }, earlier?.files[path])
    files[path] = file
    if (lacksPassword) failed.push(`cipassword (${guest.vmid})`)
  }
  return { files, outputs: earlier?.outputs ?? {}, failed }
}
