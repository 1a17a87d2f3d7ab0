import { createHash } from 'node:crypto'
import { redacted, type SavedGuest } from '@steward/pve-format'
import type { PveReader } from '@steward/runbooks'

type Reader = Pick<PveReader, 'get'>
type Config = Readonly<Record<string, unknown>>
export type GuestOnNode = Pick<SavedGuest, 'kind' | 'vmid'> & { node: string }

/** In a guest's file, notes are comments in which all but plain ASCII is percent-encoded. */
const printNotes = (notes: string): string[] =>
  notes
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => `#${line.toWellFormed().replaceAll(/[^ -~]+|[%:]/g, encodeURIComponent)}`)

const environmentKey = 'lxc.environment.runtime'

/** The API has asterisks for the cloud-init password, which must not become the password. */
function printSection({ description, lxc, env, digest: _digest, ...values }: Config, password = redacted): string {
  const raw: unknown[] = Array.isArray(lxc) ? lxc : []
  const pairs = [
    ...Object.entries({ ...values, ...('cipassword' in values && { cipassword: password }) }).toSorted(([a], [b]) =>
      a < b ? -1 : 1,
    ),
    ...(typeof env === 'string' ? env.split('\0') : []).map((variable) => [environmentKey, variable]),
    ...raw.filter(Array.isArray),
  ]
  const notes = typeof description === 'string' && description !== '' ? printNotes(description) : []
  return [...notes, ...pairs.map((pair) => pair.join(': '))].map((line) => `${line}\n`).join('')
}

/** PVE's digest is the SHA-1 of the file. The report does not show how many line breaks end it. */
export const hasDigest = (file: string, digest: unknown): boolean =>
  [file, file.trimEnd(), `${file}\n`].some((text) => createHash('sha1').update(text, 'latin1').digest('hex') === digest)

/** Only the generated user data has the password, and only with VM.Config.Cloudinit. */
async function readPassword(pve: Reader, { node, vmid }: GuestOnNode): Promise<string | undefined> {
  const data = await pve.get('/nodes/{node}/qemu/{vmid}/cloudinit/dump', { node, vmid, type: 'user' })
  return /^password: (?!\*+$)(.+)$/m.exec(data)?.[1]
}

/** Since PVE 9.3, `env` is left out without a word for a caller who lacks VM.Config.Options. */
function withHiddenEnvironment(section: string, earlier = ''): string {
  const [main = ''] = earlier.split(/^\[/m)
  const names = main.match(/^lxc\.environment\.runtime: \w+=/gm) ?? []
  return section.includes(environmentKey) ? section : section + names.map((start) => `${start}${redacted}\n`).join('')
}

/**
 * A guest's file, put together from single calls. Secrets that `pve` cannot see are redacted as in the report.
 *
 * @param earlier a version of the file, which is the result if the file has not changed
 */
export async function readGuestFile(
  pve: Reader,
  guest: GuestOnNode,
  { earlier, seesSecrets }: { earlier?: string | undefined; seesSecrets: boolean },
): Promise<string> {
  const { node, kind, vmid } = guest
  const path = `/nodes/{node}/${kind}/{vmid}` as const
  const config: Config = await pve.get(`${path}/config`, { node, vmid, current: true })
  if (earlier !== undefined && hasDigest(earlier, config['digest'])) return earlier
  const main = printSection(config, seesSecrets && 'cipassword' in config ? await readPassword(pve, guest) : undefined)
  const sections = [seesSecrets ? main : withHiddenEnvironment(main, earlier)]
  for (const { name: snapshot } of await pve.get(`${path}/snapshot`, { node, vmid }))
    if (snapshot !== 'current')
      sections.push(`[${snapshot}]\n${printSection(await pve.get(`${path}/config`, { node, vmid, snapshot }))}`)
  return sections.join('\n')
}
