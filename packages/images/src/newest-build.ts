import { findChecksum, type Checksum } from './checksums.ts'
import type { CloudImage } from './image.ts'

/** Fetches a vendor's page; throws if that fails. */
export type FetchText = (url: string) => Promise<string>

export type ImageBuild = {
  url: string
  /** The build's name; null if the URL is a permanent one. */
  build: string | null
  sum: Checksum
}

/** Sorts numbers in names by value, newest last: 9 comes before 10. */
const byNumber = (text: string, other: string) => text.localeCompare(other, 'en', { numeric: true })

export function parseBuildIndex({ pattern }: { pattern: RegExp }, index: string): string[] {
  const found = [...index.matchAll(pattern)].flatMap(([, build]) => build ?? [])
  return [...new Set(found)].toSorted(byNumber)
}

type Way = { what: 'builds' | 'latest'; find: () => Promise<ImageBuild> }

/** Lists the strategies for finding the newest build, versioned URLs first. */
export function buildLookupStrategies(image: CloudImage, ask: FetchText): Way[] {
  const { builds, latest } = image
  const ways: Way[] = []
  if (builds)
    ways.push({
      what: 'builds',
      async find() {
        const build = parseBuildIndex(builds, await ask(builds.index)).at(-1)
        if (build === undefined) throw new Error(`no build is listed at ${builds.index}`)
        return withSum(image, { url: builds.url.replaceAll('{build}', build), build }, ask)
      },
    })
  if (latest !== null) ways.push({ what: 'latest', find: () => withSum(image, { url: latest, build: null }, ask) })
  return ways
}

/**
 * Finds the newest build and its current checksum. A versioned URL is preferred to a permanent one, because its file
 * cannot change before the download starts. If the vendor is in the middle of publishing, the other is used.
 */
export async function findNewestBuild(image: CloudImage, ask: FetchText): Promise<ImageBuild> {
  let last: unknown
  for (const { find } of buildLookupStrategies(image, ask)) {
    try {
      return await find()
    } catch (error) {
      last = error
    }
  }
  throw last
}

async function withSum(image: CloudImage, at: Pick<ImageBuild, 'url' | 'build'>, ask: FetchText): Promise<ImageBuild> {
  const cut = at.url.lastIndexOf('/') + 1
  const file = at.url.slice(cut)
  const list = at.url.slice(0, cut) + image.sums.replaceAll('{file}', file).replaceAll('{build}', at.build ?? '')
  const text = await ask(list)
  const sum = findChecksum(text, file, { own: image.sums.includes('{file}') })
  if (!sum)
    throw new Error(
      text.includes(file)
        ? `${list} has no single SHA-256 or SHA-512 checksum for ${file}`
        : `${list} does not name ${file}`,
    )
  return { ...at, sum }
}

/** The file name under which PVE stores an image. It describes the image, and is unique per build. */
export const storedImageName = (
  image: Pick<CloudImage, 'id'>,
  { build, sum }: Pick<ImageBuild, 'build' | 'sum'>,
): string => `${image.id}-${(build ?? sum.value.slice(0, 12)).replaceAll(/[^A-Za-z0-9_.-]/g, '_')}.qcow2`

/** Whether the vendor has a newer build than this one; null if not known. */
export function isBuildOutdated(
  { build, sum }: Pick<ImageBuild, 'build'> & { sum: Checksum | null },
  newest: ImageBuild,
): boolean | null {
  if (sum !== null && sum.value === newest.sum.value) return false
  if (build !== null && newest.build !== null) return byNumber(build, newest.build) < 0
  // Files at a permanent URL can only be told apart by their checksums.
  return sum !== null && sum.algorithm === newest.sum.algorithm && build === null ? true : null
}
