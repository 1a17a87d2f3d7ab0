import type { PolledGuest } from '../pve-reader.ts'
import { fileNameOf } from './proposal.ts'

/**
 * Finds the guests that reach a volume by its path: a bind mount, a passed-through device or `args`. PVE
 * does not count that as a use. Only the file's name is compared, because many paths lead to one volume.
 */
export function pathUsersAmong(guests: readonly PolledGuest[]): (volid: string) => number[] {
  const paths = guests.flatMap(({ vmid, values }) =>
    Object.entries(values ?? {}).flatMap(([key, line]) =>
      key === 'description' ? [] : (line.match(/(?<![^\s,="'])\/[^\s,"']+/g) ?? []).map((path) => ({ vmid, path })),
    ),
  )
  return (volid) => {
    const name = fileNameOf(volid)
    // The device mapper doubles the hyphens of a logical volume.
    const spellings = [`/${name}/`, `/${name}-part`, `-${name.replaceAll('-', '--')}/`]
    const using = paths.filter(({ path }) => spellings.some((spelling) => `${path}/`.includes(spelling)))
    return [...new Set(using.map(({ vmid }) => vmid))]
  }
}
