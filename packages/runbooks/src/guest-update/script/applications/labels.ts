/** What the labels of a container say. `source/06-apps.sh` lists the ones that the guest prints. */
export type Labels = ReadonlyMap<string, string>

export const composeLabel = (labels: Labels, name: string): string | undefined =>
  labels.get(`com.docker.compose.${name}`) || undefined

const toolDirectories: [string, RegExp][] = [
  ['Portainer', /^\/data\/compose\/\d+(?:\/|$)|\/portainer-compose-unpacker\//],
  ['Coolify', /^\/data\/coolify\//],
  ['Dokploy', /^\/etc\/dokploy\//],
  ['CasaOS', /^\/var\/lib\/casaos\//],
  ['TrueNAS', /^\/mnt\/\.ix-apps\//],
  ['Runtipi', /\/runtipi(?:\/|$)/],
]

/** Dockge and Komodo are not among these tools: they keep plain Compose files, and do not mind who runs them. */
export function toolOf(name: string, labels: Labels): string | null {
  if (labels.has('com.docker.swarm.service.name')) return 'Swarm'
  if (labels.has('coolify.managed')) return 'Coolify'
  if (labels.has('runtipi.managed')) return 'Runtipi'
  if (name === 'nextcloud-aio-mastercontainer' || composeLabel(labels, 'project') === 'nextcloud-aio')
    return 'Nextcloud AIO'
  const directory = composeLabel(labels, 'project.working_dir') ?? ''
  const owner = toolDirectories.find(([, pattern]) => pattern.test(directory))?.[0]
  const isOn = (label: string) => labels.get(`com.centurylinklabs.watchtower.${label}`) === 'true'
  return owner ?? (isOn('enable') && !isOn('monitor-only') ? 'Watchtower' : null)
}

function traefikPages(router: string, rule: string, labels: Labels): string[] {
  const isPlain =
    /^(?:web|http)$/.test(labels.get(`${router}.entrypoints`) ?? 'web') &&
    labels.get(`${router}.tls`) !== 'true' &&
    !labels.has(`${router}.tls.certresolver`)
  const path = /(?<!!)PathPrefix\(`(\/[\w./-]*)`\)/.exec(rule)?.[1] ?? ''
  return Array.from(rule.matchAll(/(?<!!)Host\(`([^`]+)`/g), ([, host]) => `http${isPlain ? '' : 's'}://${host}${path}`)
}

function namedPages(key: string, value: string, labels: Labels): string[] {
  if (key === 'homepage.href' || key === 'glance.url') return [value]
  if (/^caddy(?:_\d+)?$/.test(key))
    return value.split(/[\s,]+/).map((site) => (site.includes('://') ? site : `https://${site}`))
  const router = /^(traefik\.http\.routers\.[^.]+)\.rule$/.exec(key)?.[1]
  return router ? traefikPages(router, value, labels) : []
}

const pagePattern = /^(https?:\/\/)(?:[^/?#]*@)?((?:[\w.-]+|\[[\da-f:]+\])(?::\d{1,5})?)(\/[\w./~%+-]*)?(?:[?#]|$)/i

/** Without a login or a query, which may hold a key. */
function plainPage(text: string): string[] {
  const [, scheme, host, path = '/'] = pagePattern.exec(text) ?? []
  const page = `${scheme}${host}`.toLowerCase() + path
  return host && page.length <= 300 ? [page] : []
}

/** Those with HTTPS first. */
export function pagesOf(containers: readonly Labels[]): string[] {
  const pages = containers.flatMap((labels) => [...labels].flatMap(([key, value]) => namedPages(key, value, labels)))
  const isPlain = (page: string) => Number(page.startsWith('http:'))
  return [...new Set(pages.flatMap(plainPage))].toSorted((a, b) => isPlain(a) - isPlain(b)).slice(0, 10)
}
