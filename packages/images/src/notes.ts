import { findImage } from './catalog.ts'
import type { Checksum } from './checksums.ts'

/** The origin of a template, stored in PVE's own notes, so that it does not depend on Steward. */
export type TemplateNotes = {
  /** The template's name at creation. PVE copies notes to clones, and this name tells them apart from the template. */
  template: string | null
  /** The id in the catalogue; null for a custom image. */
  image: string | null
  /** The displayed name: "Debian 13", or the name of a file. */
  name: string
  build: string | null
  /** The address or volume of the image. */
  source: string
  sum: Checksum | null
  user: string | null
  /** null: not known. */
  agent: boolean | null
  /** YYYY-MM-DD */
  created: string
}

/** The source in the notes of a template that was made from a guest. */
export const guestSourceLabel = (vmid: number): string => `VM ${vmid}`
export const isGuestSource = (source: string): boolean => /^VM [1-9]\d{2,8}$/.test(source)

const line = (name: string, value: string | null) => (value === null ? [] : [`- ${name}: ${oneLine(value)}`])
const oneLine = (text: string) =>
  text
    .replaceAll(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .slice(0, 500)

export const formatTemplateNotes = ({
  template,
  image,
  name,
  build,
  source,
  sum,
  user,
  agent,
  created,
}: TemplateNotes): string =>
  [
    ...line('Template', template),
    ...line('Image', image === null ? name : `${name} (${image})`),
    ...line('Build', build),
    // Everybody who sees the template or a clone reads this, and a signed link has its secret in the query.
    ...line('Source', source.replace(/\?.*/s, '')),
    ...(sum ? line(sum.algorithm.toUpperCase(), sum.value) : []),
    ...line('User', user),
    ...line('Guest agent', agent === null ? null : agent ? 'installed' : 'not installed'),
    ...line('Created', created),
  ].join('\n')

const ownLine = /^- (?:Template|Image|Build|Source|SHA256|SHA512|User|Guest agent|Created): /

/** Replaces the origin block in a template's notes, and keeps all other text. */
export function replaceTemplateNotes(description: string, notes: TemplateNotes): string {
  const others = description.split(/\r?\n/).filter((text) => !ownLine.test(text))
  return [others.join('\n').trim(), formatTemplateNotes(notes)].filter(Boolean).join('\n\n')
}

/** Parses the origin block, even with other text around or inside it. Returns null if there is none. */
export function parseTemplateNotes(description: string): TemplateNotes | null {
  const values = new Map<string, string>()
  for (const text of description.split(/\r?\n/)) {
    const [, name, value] = /^[-*] ([A-Z][A-Za-z0-9 ]{1,20}): (\S.{0,499})$/.exec(text.trim()) ?? []
    if (name !== undefined && value !== undefined && !values.has(name)) values.set(name, value)
  }
  const image = values.get('Image')
  const source = values.get('Source')
  const created = values.get('Created')
  if (image === undefined || source === undefined || created === undefined || !/^\d{4}-\d\d-\d\d$/.test(created))
    return null
  const [, name, id = ''] = /^(.*) \(([a-z0-9.-]+)\)$/.exec(image) ?? []
  const known = findImage(id) !== null
  const sha256 = values.get('SHA256')
  const sha512 = values.get('SHA512')
  const agent = values.get('Guest agent')
  return {
    template: values.get('Template') ?? null,
    image: known ? id : null,
    name: known && name !== undefined ? name : image,
    build: values.get('Build') ?? null,
    source,
    sum:
      sha512 !== undefined && /^[0-9a-f]{128}$/.test(sha512)
        ? { algorithm: 'sha512', value: sha512 }
        : sha256 !== undefined && /^[0-9a-f]{64}$/.test(sha256)
          ? { algorithm: 'sha256', value: sha256 }
          : null,
    user: values.get('User') ?? null,
    agent: agent === 'installed' ? true : agent === 'not installed' ? false : null,
    created,
  }
}
