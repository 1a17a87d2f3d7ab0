/** Where popular applications serve their web page after a standard installation; `*` stands for the host. */
const pages: Readonly<Record<string, string>> = {
  adguard: 'http://*/',
  adguardhome: 'http://*/',
  audiobookshelf: 'http://*:13378/',
  bazarr: 'http://*:6767/',
  emby: 'http://*:8096/',
  esphome: 'http://*:6052/',
  forgejo: 'http://*:3000/',
  frigate: 'http://*:5000/',
  gitea: 'http://*:3000/',
  grafana: 'http://*:3000/',
  haos: 'http://*:8123/',
  homeassistant: 'http://*:8123/',
  homebridge: 'http://*:8581/',
  immich: 'http://*:2283/',
  influxdb: 'http://*:8086/',
  jellyfin: 'http://*:8096/',
  jellyseerr: 'http://*:5055/',
  lidarr: 'http://*:8686/',
  n8n: 'http://*:5678/',
  navidrome: 'http://*:4533/',
  nextcloud: 'https://*/',
  nginxproxymanager: 'http://*:81/',
  nodered: 'http://*:1880/',
  openmediavault: 'http://*/',
  openwrt: 'http://*/',
  opnsense: 'https://*/',
  paperless: 'http://*:8000/',
  pbs: 'https://*:8007/',
  pfsense: 'https://*/',
  photoprism: 'http://*:2342/',
  pihole: 'http://*/admin',
  plex: 'http://*:32400/web',
  portainer: 'https://*:9443/',
  prometheus: 'http://*:9090/',
  prowlarr: 'http://*:9696/',
  proxmoxbackupserver: 'https://*:8007/',
  radarr: 'http://*:7878/',
  sonarr: 'http://*:8989/',
  syncthing: 'http://*:8384/',
  transmission: 'http://*:9091/',
  truenas: 'http://*/',
  unifi: 'https://*:8443/',
  uptimekuma: 'http://*:3001/',
}

/** The usual page of the application that a guest is named after, such as `pi-hole2`; `*` stands for its address. */
export function defaultAppUrl(name: string): string | null {
  const words = (name.split('.')[0] ?? '').toLowerCase().split('-')
  // The database of an application has no page.
  if (words.some((word) => /^(db|database|postgres|redis)$/.test(word))) return null
  const names = words.flatMap((_, from) => [3, 2, 1].map((count) => words.slice(from, from + count).join('')))
  const known = names.map((candidate) => candidate.replace(/\d+$/, '')).find((other) => Object.hasOwn(pages, other))
  return known === undefined ? null : (pages[known] ?? null)
}
