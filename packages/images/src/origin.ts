import { imageCatalog } from './catalog.ts'
import { parseChecksum, type Checksum } from './checksums.ts'
import type { CloudImage } from './image.ts'
import { isGuestSource, parseTemplateNotes } from './notes.ts'

/** The origin of a template. */
export type TemplateOrigin = {
  /** The id in the catalogue. */
  image: string | null
  /** The displayed name. */
  name: string
  build: string | null
  /** The address or volume of the image. */
  source: string | null
  sum: Checksum | null
  /** YYYY-MM-DD */
  created: string | null
  /**
   * How the origin was determined. `guest`: the template was made from a guest. `words`: guessed from the name or the
   * notes.
   */
  by: 'notes' | 'guest' | 'address' | 'words'
}

/** Codenames appear in vendors' URLs, and in names that users choose. */
const codenames: Readonly<Record<string, string>> = {
  'ubuntu-24.04': 'noble',
  'ubuntu-22.04': 'jammy',
  'ubuntu-26.04': 'resolute',
  'debian-13': 'trixie',
  'debian-12': 'bookworm',
}

const escaped = (text: string) => text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)

/** Builds a pattern for an image's id with any separators: "Debian 13", "debian13-template", "ubuntu_24.04". */
function soundsLike({ id, name }: CloudImage): RegExp {
  const parts = id === 'arch' ? ['arch', 'linux'] : id.split(/[-.]/)
  const words = [
    parts.map(escaped).join('[^a-z0-9]{0,3}(?:linux[^a-z0-9]{0,3})?'),
    escaped(name),
    ...(codenames[id] === undefined ? [] : [`${codenames[id]}(?![a-z])`]),
  ]
  return new RegExp(`(?<![a-z])(?:${words.join('|')})(?![0-9])`, 'i')
}

/** The longest name first: AlmaLinux 10 for older CPUs is not AlmaLinux 10. */
const patterns = imageCatalog
  .map((image) => ({ image, pattern: soundsLike(image) }))
  .toSorted((origin, other) => other.image.id.length - origin.image.id.length)
const imageIn = (text: string): CloudImage | null => patterns.find(({ pattern }) => pattern.test(text))?.image ?? null

/** Extracts the build's name from a vendor's URL. */
function buildIn(url: string, { builds }: CloudImage): string | null {
  if (builds === null) return null
  const [first = '', ...rest] = builds.url.split('{build}').map(escaped)
  const pattern = rest.reduce(
    (text, part, at) => `${text}${at === 0 ? String.raw`([\w.-]+?)` : String.raw`\1`}${part}`,
    first,
  )
  return new RegExp(`^${pattern}$`).exec(url)?.[1] ?? null
}

const imageUrl = /https?:\/\/[^\s<>"')\]]{1,400}\.(?:img|qcow2|raw|vmdk|ova|iso)(?!\.?\w)/i

/** The origin from a template's notes, including custom ones, or guessed from its name. null: not known. */
export function detectTemplateOrigin(description: string, guest: string): TemplateOrigin | null {
  const notes = parseTemplateNotes(description)
  if (notes) {
    const { image, name, build, source, sum, created } = notes
    return { image, name, build, source, sum, created, by: isGuestSource(source) ? 'guest' : 'notes' }
  }
  const [url] = imageUrl.exec(description) ?? []
  if (url !== undefined) {
    const image = imageIn(url)
    const file = url.slice(url.lastIndexOf('/') + 1)
    return {
      image: image?.id ?? null,
      name: image?.name ?? file,
      build: image && buildIn(url, image),
      source: url,
      sum: parseChecksum(description),
      created: null,
      by: 'address',
    }
  }
  const image = imageIn(guest) ?? imageIn(description)
  return (
    image && { image: image.id, name: image.name, build: null, source: null, sum: null, created: null, by: 'words' }
  )
}
