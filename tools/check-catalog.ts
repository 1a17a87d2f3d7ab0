import {
  mirrorUrlOf,
  imageCatalog,
  findNewestRelease,
  isDirectDownload,
  imageMirrors,
  prebuiltSystems,
  buildLookupStrategies,
  type CloudImage,
  type PrebuiltSystem,
} from '@steward/images'
import type { ExternalClient } from '@steward/runbooks'
import { createWebClient } from '../apps/bff/src/runtime/web-client.ts'

/** Checks that a catalog image is still available from its vendor and mirrors. */
export async function checkImageAvailability(image: CloudImage, outside: ExternalClient): Promise<string[]> {
  const wrong: string[] = []
  for (const { what, find } of buildLookupStrategies(image, (url) => outside.text(url))) {
    try {
      const build = await find()
      await outside.find(build.url)
      wrong.push(...(await mirrorsWithout(build, outside)))
    } catch (error) {
      wrong.push(`${what}: ${error instanceof Error ? error.message : String(error)}`)
    }
  }
  return wrong
}

async function mirrorsWithout(
  build: { url: string; build: string | null },
  outside: ExternalClient,
): Promise<string[]> {
  const pending = imageMirrors
    .flatMap(({ id }) => mirrorUrlOf(id, build) ?? [])
    .map(async (url) => {
      const found = await outside.find(url).catch(() => null)
      return found ? [] : [`not found at ${url}`]
    })
  return (await Promise.all(pending)).flat()
}

export async function checkSystemAvailability(system: PrebuiltSystem, outside: ExternalClient): Promise<string[]> {
  try {
    const { from } = system
    const url = isDirectDownload(from)
      ? (await findNewestRelease(system, from, (other) => outside.text(other))).url
      : from.page
    await outside.find(url)
    return []
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)]
  }
}

async function main(): Promise<void> {
  const outside = createWebClient()
  for (const image of imageCatalog) report(image.name, await checkImageAvailability(image, outside))
  for (const system of prebuiltSystems) report(system.name, await checkSystemAvailability(system, outside))
}

function report(name: string, wrong: readonly string[]): void {
  console.log(`${wrong.length === 0 ? 'ok     ' : 'MOVED  '} ${name}`)
  for (const line of wrong) console.log(`          ${line}`)
  if (wrong.length > 0) process.exitCode = 1
}

if (import.meta.main) await main()
