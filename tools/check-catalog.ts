import {
  atMirror,
  catalog,
  findRelease,
  isReady,
  mirrors,
  systems,
  waysTo,
  type Image,
  type System,
} from '@steward/images'
import type { Outside } from '@steward/runbooks'
import { createOutside } from '../apps/bff/src/outbound/internet/outside.ts'

/** Checks that a catalog image is still available from its vendor and mirrors. */
export async function checkImage(image: Image, outside: Outside): Promise<string[]> {
  const wrong: string[] = []
  for (const { what, find } of waysTo(image, (url) => outside.text(url))) {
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

async function mirrorsWithout(build: { url: string; build: string | null }, outside: Outside): Promise<string[]> {
  const asked = mirrors
    .flatMap(({ id }) => atMirror(id, build) ?? [])
    .map(async (url) => {
      const found = await outside.find(url).catch(() => null)
      return found ? [] : [`not found at ${url}`]
    })
  return (await Promise.all(asked)).flat()
}

export async function checkSystem(system: System, outside: Outside): Promise<string[]> {
  try {
    const { from } = system
    const url = isReady(from) ? (await findRelease(system, from, (one) => outside.text(one))).url : from.page
    await outside.find(url)
    return []
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)]
  }
}

async function main(): Promise<void> {
  const outside = createOutside()
  for (const image of catalog) tell(image.name, await checkImage(image, outside))
  for (const system of systems) tell(system.name, await checkSystem(system, outside))
}

function tell(name: string, wrong: readonly string[]): void {
  console.log(`${wrong.length === 0 ? 'ok     ' : 'MOVED  '} ${name}`)
  for (const line of wrong) console.log(`          ${line}`)
  if (wrong.length > 0) process.exitCode = 1
}

if (import.meta.main) await main()
