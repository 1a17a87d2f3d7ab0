import { toAscii } from '@steward/pve-format'

type Fields = Record<string, string>

/** `backup/pve` is the share `backup` with a subdirectory. null for a plain name. */
export function splitShare(text: string): Fields | null {
  if (/^(?:\\\\|\/\/|smb:\/\/)/i.test(text)) return splitServer(text, 'cifs')
  return /[/\\]/.test(text) ? shareIn(text) : null
}

function shareIn(path: string): Fields {
  const [share, ...directories] = path.split(/[/\\]/).filter(Boolean)
  return share === undefined ? {} : { share, subdir: directories.map((name) => `/${name}`).join('') }
}

const location =
  /^(?:([a-z]+):\/\/|(\\\\|\/\/))?(?:([^@/\\:]+)@)?(\[[\da-f:.]+\]|[^\s/\\:：@[\]]+)(?:[:：](\d{0,5}))?([/\\].*)?$/i
const typeByScheme = new Map(Object.entries({ smb: 'cifs', cifs: 'cifs', nfs: 'nfs' }))

/**
 * Splits a location as Windows, a file manager, fstab or a browser shows it. null for a plain host, and wherever a part
 * would be lost.
 */
export function splitServer(text: string, chosenType: string): Fields | null {
  // Windows puts quotes around a copied path.
  const [, scheme = '', slashes, username, host, port, path = ''] = location.exec(text.replace(/^"(.*)"$/, '$1')) ?? []
  // With a password in the URL, its scheme would be read as the host.
  if (host === undefined || path.startsWith('//')) return null
  if (host === text && !host.startsWith('[')) return null
  const server = toAscii(host).replace(/^\[(.*)\]$/, '$1')
  if (host === text) return { server }
  const isWeb = /^https?$/i.test(scheme)
  if (port === '8007' || (chosenType === 'pbs' && (isWeb || (scheme === '' && !slashes && path === ''))))
    return { type: 'pbs', server, ...(port && { port: port === '8007' ? '' : port }) }
  // The address of a NAS's web interface only names its host.
  if (isWeb) return { server }
  const implied = slashes ? 'cifs' : port === '' && path !== '' ? 'nfs' : chosenType
  const type = scheme === '' ? implied : typeByScheme.get(scheme.toLowerCase())
  const decoded = scheme === '' ? path : decodePath(path)
  if (port) return null
  if (type === 'cifs') return { type, server, ...shareIn(decoded), ...(username && { username }) }
  return type === 'nfs' ? { type, server, ...(decoded !== '' && { export: decoded }) } : null
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}
