import { isPrivateAddress, normalizeAddress } from '../addresses.ts'

type Url = Record<'href' | 'hostname' | 'port' | 'pathname' | 'username' | 'password', string>
/** Browsers and Node both have `URL`, but this package uses the type definitions of neither. */
declare const URL: { new (text: string): Url; canParse(text: string): boolean }

const longest = 500

/** Normalizes a link. Returns null unless it is http or https and has no user name or password. */
export function normalizeWebPageUrl(text: string): string | null {
  if (!/^https?:\/\/[^\s/\\]\S*$/i.test(text) || !URL.canParse(text)) return null
  const url = new URL(text)
  return url.username === '' && url.password === '' && url.href.length <= longest ? url.href : null
}

/** A Markdown autolink on a line of its own, so that PVE's own interface shows it as a link too. */
const ownLine = /^Web page: <([^\s<>]*)>(?=[ \t\r]*$)/m

/** Finds the "Web page:" link in a guest's notes, whether Steward or a user wrote it. */
export const findWebPageInNotes = (notes: string): string | null => normalizeWebPageUrl(ownLine.exec(notes)?.[1] ?? '')

/** Sets or removes the web page link in a guest's notes, and leaves the rest unchanged. */
export function setWebPageInNotes(notes: string, link: string | null): string {
  const line = `Web page: <${link}>`
  const found = ownLine.exec(notes)
  if (!found) {
    if (link === null) return notes
    // After HTML, Markdown only begins again below an empty line.
    return notes === '' ? line : `${notes}${notes.endsWith('\n') ? '\n' : '\n\n'}${line}`
  }
  const [before, after] = [notes.slice(0, found.index), notes.slice(found.index + found[0].length)]
  if (link !== null) return `${before}${line}${after}`
  const rest = after.replace(/^[ \t\r]*\n?/, '')
  // Repeat, because a second link line would otherwise take the place of the removed one.
  return setWebPageInNotes(rest === '' ? before.replace(/\n\n?$/, '') : `${before}${rest}`, null)
}

const anyLink = /https?:\/\/[^\s<>"'`)|*，。；）、]+/gi
const file = /\.(png|jpe?g|gif|svg|webp|ico|sh|iso|img|qcow2|zip|gz|xz|zst|pdf|md|txt|ya?ml|json|git)$/i
const homeName = /^[^.]+$|\.(local|lan|home|internal|localdomain|home\.arpa|ts\.net)$/
/** Hosts of projects and their documentation, which notes often link to. */
const projectSite =
  /^(www|docs?|wiki|forums?|community|help|support|hub|gist|raw|cdn|img|downloads?|cloud-images|blog|pve|pbs|en|zh)\.|\.(github|gitlab|readthedocs|gitbook)\.io$|\.(github|githubusercontent|google|microsoft|proxmox|ubuntu)\.com$|\.debian\.org$/

/** The link in a guest's notes that most likely leads to the guest itself. */
export function guessWebPageFromNotes(notes: string, name: string): string | null {
  const links = [...notes.matchAll(anyLink)].flatMap(({ 0: text, index }) => {
    const link = normalizeWebPageUrl(text.replace(/[.,;:!?\]]+$/, ''))
    const isImage = /(src=["']?|!\[[^\]]*\]\()$/i.test(notes.slice(Math.max(0, index - 100), index))
    const score = link === null || isImage ? 0 : scoreOf(new URL(link), name.toLowerCase())
    return score > 0 ? [{ link, score }] : []
  })
  return links.toSorted((a, b) => b.score - a.score)[0]?.link ?? null
}

/**
 * Scores how likely a URL is the guest's own page; 0 if it is not. `jellyfin.org` is the project, while
 * `jellyfin.example.org` is an installation.
 */
function scoreOf({ hostname, pathname, port }: Url, name: string): number {
  if (file.test(pathname) || /^(localhost|127\.|0\.0\.0\.0|\[::1?\])/.test(hostname)) return 0
  if (normalizeAddress(hostname) !== null) return isPrivateAddress(hostname) || port !== '' ? 2 : 1
  const labels = hostname.split('.')
  const isNamed = labels[0] === name.split('.')[0]
  if (homeName.test(hostname)) return isNamed ? 4 : 2
  if (labels.length < 3 || (projectSite.test(hostname) && !isNamed)) return 0
  return isNamed ? 3 : pathname === '/' || port !== '' ? 1 : 0
}
