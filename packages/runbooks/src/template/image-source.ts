import type { TranslatableMessage } from '@steward/contracts'
import {
  mirrorsFor,
  urlOnMirror,
  type ImageBuild,
  type Mirror,
  findImage,
  findNewestBuild,
  formatDetectionBytes,
  detectImageFormat,
  checksumFor,
  storedImageName,
  type Checksum,
  type CloudImage,
  type ImageFormat,
} from '@steward/images'
import { ExternalError, externalErrorMessage, type ExternalClient } from '../external-client.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { fileNameWithChecksum } from '../storage/files.ts'
import type { WithOptional } from '../stored-readings.ts'

/** The file from which a template's disk is created. */
export type ImageSource = {
  /** The id in the catalogue; null for a custom image. */
  image: string | null
  name: string
  build: string | null
  /** The address from which PVE downloads it; null for a file that is already on a storage. */
  url: string | null
  /** The file's name on the storage. */
  file: string
  sum: Checksum | null
  bytes: number | null
  /** Hosts of the redirects. */
  via: readonly string[]
  /** The storage already has a file of this name and size; PVE compares the checksum if there is one. */
  there: boolean
  /** The file was renamed because a file with other content has its name. */
  renamed: boolean | null
  /** A mirror was chosen that does not have the image. */
  mirrorLacks: boolean
  /** The vendor could not be asked for the checksum. */
  isSumFromMirror?: true
}

export const upgradeImageSource = (old: WithOptional<ImageSource, 'renamed'>): ImageSource => ({
  renamed: null,
  ...old,
})

/** An image that PVE downloads. */
export type DownloadedImage = ImageSource & { url: string }
export const isDownloadedImage = (source: ImageSource): source is DownloadedImage => source.url !== null

export type ImageRequest = {
  image: string
  mirror: string
  mirrorUrl?: string | undefined
  url?: string | undefined
  checksum?: string | undefined
  file?: string | undefined
}

/**
 * Asks the vendor now, because the newest build can change at any time. Returns the problem if the image is not
 * available.
 */
export async function findImageSource(
  wanted: ImageRequest,
  outside: ExternalClient,
): Promise<ImageSource | { trouble: TranslatableMessage }> {
  const image = findImage(wanted.image)
  try {
    if (image) return await ofCatalog(image, mirrorsFor(wanted.mirror, wanted.mirrorUrl), outside)
    if (wanted.url !== undefined) return await ofAddress(wanted.url, wanted.checksum, outside)
  } catch (error) {
    if (error instanceof ExternalError) return { trouble: externalErrorMessage(error) }
    if (image && error instanceof Error) return { trouble: say('template.no-build', { name: image.name }) }
    throw error
  }
  const file = (wanted.file ?? '').slice((wanted.file ?? '').indexOf('/') + 1)
  return { ...ofSomebody, name: file, file }
}

const ofSomebody = {
  image: null,
  build: null,
  url: null,
  sum: null,
  bytes: null,
  via: [],
  there: false,
  renamed: false,
  mirrorLacks: false,
}

async function ofCatalog(image: CloudImage, mirrors: readonly Mirror[], outside: ExternalClient): Promise<ImageSource> {
  const sourceOf = async (build: ImageBuild, url: string): Promise<ImageSource> => {
    const { bytes, via } = await outside.find(url)
    const file = storedImageName(image, build)
    return {
      ...ofSomebody,
      image: image.id,
      name: image.name,
      build: build.build,
      url,
      file,
      sum: build.sum,
      bytes,
      via,
    }
  }
  const fitting = mirrors.filter((mirror) => urlOnMirror(mirror, image.builds?.url ?? '') !== null)
  const at = (mirror: Mirror, url: string) => urlOnMirror(mirror, url) ?? url
  const newest = await findNewestBuild(image, (url) => outside.text(url)).catch((error: unknown) => {
    if (error instanceof ExternalError && fitting.length > 0) return null
    throw error
  })
  if (newest === null)
    return onFirstMirror(fitting, async (mirror) => {
      const build = await findNewestBuild(image, (url) => outside.text(at(mirror, url)))
      return { ...(await sourceOf(build, at(mirror, build.url))), isSumFromMirror: true }
    })
  const fromVendor = async () => ({ ...(await sourceOf(newest, newest.url)), mirrorLacks: mirrors.length > 0 })
  // Mirrors lag by hours, so a permanent URL there may not match the vendor's checksum.
  if (fitting.length === 0 || newest.build === null) return fromVendor()
  return onFirstMirror(fitting, (mirror) => sourceOf(newest, at(mirror, newest.url))).catch((error: unknown) => {
    // A mistake in a typed address must not look like a mirror that lags.
    if (fitting[0]?.id === 'other' && error instanceof ExternalError && error.trouble !== 'refused') throw error
    return fromVendor()
  })
}

/** The first result, or the first mirror's error. */
async function onFirstMirror(
  mirrors: readonly Mirror[],
  find: (mirror: Mirror) => Promise<ImageSource>,
): Promise<ImageSource> {
  const errors: unknown[] = []
  for (const mirror of mirrors) {
    try {
      return await find(mirror)
    } catch (error) {
      errors.push(error)
    }
  }
  throw errors[0]
}

async function ofAddress(
  url: string,
  checksum: string | undefined,
  outside: ExternalClient,
): Promise<ImageSource | { trouble: TranslatableMessage }> {
  const { bytes, via } = await outside.find(url)
  const start = await outside.start(url, formatDetectionBytes).catch(() => new Uint8Array())
  // PVE trusts the extension; with a wrong one, it creates a disk that does not boot.
  const { format, isPart } = start.length === 0 ? unknown : detectImageFormat(start)
  if (isPart) return { trouble: say('template.url-part') }
  if (format !== null && !isDisk(format)) return { trouble: say(`template.url-${format}`) }
  const named = imageFileNameOf(url) ?? ''
  const file = format === null ? named : named.replace(/\.\w+$/, `.${format}`)
  return { ...ofSomebody, name: file, file, url, sum: checksumFor(checksum ?? '', url), bytes, via }
}

const unknown = { format: null, isPart: false }
const isDisk = (format: ImageFormat) => format === 'qcow2' || format === 'raw' || format === 'vmdk'

/**
 * Gives an image a unique file name if needed. PVE does not overwrite files, and recognizes another file of the same
 * name by its checksum (`download`). The new name ensures that no template is created from an old image.
 */
export async function withUniqueFileName(
  source: ImageSource,
  { node, storage }: { node: string; storage: string },
  pve: PveReader,
): Promise<ImageSource> {
  if (!isDownloadedImage(source) || !(await pve.storage.content(storage))?.includes('import')) return source
  const files = await pve.storage.files({ node, storage, content: 'import' })
  const sizes = new Map(files.map(({ volid, bytes }) => [volid.slice(volid.indexOf('/') + 1), bytes]))
  const { sum } = source
  if (sum !== null) {
    const size = sizes.get(source.file)
    const renamed = size !== undefined && source.bytes !== null && size !== source.bytes
    const name = renamed ? fileNameWithChecksum(source.file, sum) : source.file
    return { ...source, file: name, there: sizes.has(name), renamed }
  }
  if (source.image !== null) return source
  const [, stem = '', ending = ''] = /^(.+)(\.\w+)$/.exec(source.file) ?? []
  // Builds of one image often have the same size, so without a checksum they cannot be told apart.
  let { file } = source
  for (let count = 2; sizes.has(file); count += 1) file = `${stem}-${count}${ending}`
  return { ...source, file }
}

/**
 * The file name for an image's URL. PVE refuses `.img` for a disk, but the `.img` files of most distributions are in
 * qcow2 format (docs/dev/pve-behaviour.md §10.1).
 */
export function imageFileNameOf(url: string): string | null {
  const [, path = ''] = /^https?:\/\/[^/?#]+\/([^?#]+)/.exec(url) ?? []
  const name = (path.split('/').at(-1) ?? '').replaceAll(/%[0-9A-Fa-f]{2}|[^A-Za-z0-9_.-]/g, '_')
  const [, stem, ending] = /^(.{1,200})\.(qcow2|img|raw|vmdk)$/i.exec(name) ?? []
  return stem === undefined || ending === undefined
    ? null
    : `${stem}.${/img/i.test(ending) ? 'qcow2' : ending.toLowerCase()}`
}

/** A guest name derived from an image file: `local:import/debian_13.qcow2` → `debian-13`. */
export function guestNameFromImage(file: string): string {
  const [, stem = ''] = /([^/]+?)(\.[A-Za-z0-9]+)?$/.exec(file) ?? []
  const name = stem.replaceAll(/[^A-Za-z0-9]+/g, '-').slice(0, 40)
  return name.replaceAll(/^-|-$/g, '')
}
