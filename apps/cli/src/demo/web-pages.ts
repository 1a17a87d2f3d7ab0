import { openDatabase } from '@steward/bff/database'

/** The links in the notes of the simulated home lab. The one for unifi is left for the visitor to confirm. */
const confirmed = {
  101: 'http://ha.home.arpa/',
  102: 'http://pihole.home.arpa/admin',
  103: 'http://films.home.arpa/',
  104: 'http://paper.home.arpa/',
  105: 'https://cloud.home.arpa/',
  107: 'https://vault.home.arpa/',
  108: 'http://photos.home.arpa/',
  109: 'http://grafana.home.arpa/',
  112: 'http://cams.home.arpa/',
  113: 'https://portainer.home.arpa/',
}

export async function confirmDemoWebPages(dataDir: string): Promise<void> {
  const database = await openDatabase(dataDir)
  try {
    const rows = Object.entries(confirmed).map(([vmid, url]) => ({
      cluster: 'home-lab',
      vmid,
      url,
      guest_since: 0,
      trust: 'admin' as const,
    }))
    await database.insertInto('web_pages').values(rows).execute()
  } finally {
    await database.destroy()
  }
}
