import type { BoardTile, GuestRow, TilePicture, TileSubject } from '@steward/contracts'

/** Common services at home, by the usual names of their guests. */
const known: readonly [RegExp, TilePicture][] = [
  [/jellyfin|plex|emby|kodi|media|film|movie|tv/, 'film'],
  [/immich|photo|piwigo/, 'photo'],
  [/navidrome|music|sonos|spotify/, 'music'],
  [/heat|climate|thermo/, 'heating'],
  [/pi-?hole|adguard|sense|router|firewall|dns|proxy|wifi|unifi|vpn/, 'internet'],
  [/home-?assistant|hass|haos|home|zigbee|openhab/, 'home'],
  [/minecraft|game|steam|valheim/, 'games'],
  [/mail|smtp/, 'mail'],
  [/frigate|camera|nvr|shinobi/, 'camera'],
  [/calibre|book|paperless|wiki/, 'book'],
  [/cloud|nas|file|samba|share|sync/, 'files'],
]

/** Turns "home-assistant" into "Home assistant", as an initial tile name. */
function friendly(name: string): string {
  const spaced = name.replaceAll(/[-_.]+/g, ' ').trim()
  return `${spaced.charAt(0).toUpperCase()}${spaced.slice(1)}`.slice(0, 40)
}

/** The tile kinds that matter most to a household, first. "Tools" covers what it rarely notices, such as a database. */
const usefulFirst: readonly TilePicture[] = [
  'internet',
  'home',
  'heating',
  'film',
  'photo',
  'files',
  'music',
  'camera',
  'mail',
  'book',
  'games',
  'tools',
]
/** The number of suggested tiles: as many as fit a tablet in large type. */
const firstTiles = 8

/** A board that can be seen at all shows that Steward works, so its own guest needs no tile. */
export const isSuggested = ({ state, runsSteward }: Pick<GuestRow, 'state' | 'runsSteward'>): boolean =>
  state === 'running' && !runsSteward

type Running = { row: Pick<GuestRow, 'id' | 'name'>; cluster: string }

/** The tiles of a new board: running guests, the most useful first. */
export function suggestTiles(running: readonly Running[], newKey: () => string): BoardTile[] {
  const rank = ({ picture }: BoardTile) => usefulFirst.indexOf(picture)
  return running
    .map(({ row, cluster }) => tileFor(row, cluster, newKey()))
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, firstTiles)
}

export function tileFor({ id, name }: Pick<GuestRow, 'id' | 'name'>, cluster: string, key: string): BoardTile {
  const called = name ?? id
  return {
    id: key,
    name: friendly(called),
    picture: known.find(([pattern]) => pattern.test(called.toLowerCase()))?.[1] ?? 'tools',
    photo: null,
    watches: [{ cluster, kind: 'guest', id }],
    help: '',
    isCaredFor: false,
    actions: [],
  }
}

/** It has no actions, because they would reboot or shut down the whole guest. */
export function applicationTileFor(
  { cluster, vmid, name }: { cluster: string; vmid: number; name: string },
  page: TileSubject,
  key: string,
): BoardTile {
  const tile = tileFor({ id: String(vmid), name }, cluster, key)
  return { ...tile, watches: [...tile.watches, page], actions: [] }
}
