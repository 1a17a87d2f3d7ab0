import type { SeededRandom } from './draw.ts'

const onObjects = ['constructor', 'toString', 'valueOf', 'hasOwnProperty', 'length']
const inAddresses = ['pve', 'api', 'nodes', 'storage', 'qemu', 'lxc', 'status', 'config', 'new']
const words = [...onObjects, ...inAddresses]

/**
 * The plain names of a random world, which occur in no other text, and the names that may replace them: PVE's defaults,
 * and words that also occur in addresses or on JavaScript objects, as far as PVE allows them for each kind.
 */
const kinds: readonly { plain: readonly string[]; odd: readonly string[] }[] = [
  { plain: ['ash', 'beech', 'chestnut'], odd: ['pve', 'pve', 'pve2', 'local', ...words] },
  {
    plain: ['cephone', 'nasone', 'serverone', 'thickone', 'thinone', 'zfsone'],
    odd: ['local-lvm', 'local-zfs', 'content', ...words],
  },
  { plain: ['clusterone'], odd: words },
  { plain: ['poolone'], odd: ['__proto__', ...words] },
  { plain: ['tagone', 'tagtwo'], odd: ['__proto__', ...words] },
  { plain: ['snapone', 'snaptwo'], odd: words },
  { plain: ['guest101', 'guest102', 'guest103'], odd: words },
  { plain: ['vnetone'], odd: ['valueOf', 'toString', 'pve', 'nodes'] },
  { plain: ['zoneone'], odd: ['valueOf', 'pve', 'zones'] },
  { plain: ['userone'], odd: ['jo@example.org', 'jo@pve', '__proto__', 'constructor', 'root'] },
]

export type Names = ReadonlyMap<string, string>

/** The order within each kind stays, because Steward may rightly choose the first of several by name. */
export function oddNames(draw: SeededRandom): Names {
  return new Map(
    kinds.flatMap(({ plain, odd }) => {
      const chosen = new Set<string>()
      while (chosen.size < plain.length) chosen.add(draw.one(odd))
      return [...chosen].toSorted().map((name, at) => [plain[at] ?? '', name] as const)
    }),
  )
}

/** The same data with other names, wherever they occur. */
export function renamed<Data>(data: Data, names: Names): Data {
  const copy: Data = JSON.parse(JSON.stringify(data).replaceAll(/[a-z0-9]+/gi, (word) => names.get(word) ?? word))
  return copy
}
