import { getServers } from 'node:dns'
import { isDeepStrictEqual } from 'node:util'
import type { PageCheck, UrlTestReply } from '@steward/contracts'
import type { InternalRuleInput, SymptomFacts } from '@steward/diagnostics'
import { normalizeAddress } from '@steward/pve-format'
import type { PageCheckStore } from '../../data/store/tables/page-checks.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { onLinkSourceOf, resolveHost } from '../../runtime/local-network.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { createPageChecker } from './checker.ts'
import { isAnswer, requestPage, toUrlTestReply, type PageResponse } from './request.ts'
import { guestPageTarget, tilePageTargets, type GuestLookup, type WatchedTile } from './targets.ts'

/** The tiles of an unsaved board are checked for this long after its last preview. */
const previewMs = 60_000

/** Checks the confirmed web pages of guests and the URLs on boards, whether or not anybody is looking. */
export type PageMonitor = {
  checkDue(): Promise<void>
  /** null if the guest has no confirmed page. */
  checkGuestNow(cluster: string, vmid: string): Promise<PageResponse | null>
  /** For a diagnosis, in which a failure neither begins nor delays an outage. undefined: no request may be sent. */
  probeGuest(cluster: string, vmid: string, known?: PageCheck): Promise<SymptomFacts['page']>
  resolvers: InternalRuleInput['resolvers']
  resultOf: (id: string) => PageCheck
  tryUrl: (url: string, isOpened: boolean) => Promise<UrlTestReply>
  /** For a URL that an administrator has confirmed. null without a response. */
  statusOf(url: string): Promise<number | null>
  isOnBoard(cluster: string, vmid: string): boolean
  /** Must be called after a board was saved or removed. */
  reloadTiles(): Promise<void>
  preview(tiles: readonly WatchedTile[]): void
  ruleInput(): InternalRuleInput['tilePages']
}

type Deps = {
  clock: Clock
  proxy: string | null
  store: PageCheckStore
  clusters: () => readonly Cluster[]
  readTiles: () => Promise<readonly WatchedTile[]>
}

export async function createPageMonitor(deps: Deps): Promise<PageMonitor> {
  const { clock, proxy, clusters } = deps
  const showChange = () => clusters().forEach((cluster) => cluster.showChange())
  const checker = await createPageChecker({ ...deps, onChange: showChange })
  // Photos are large, and not needed here.
  const readTiles = async () =>
    (await deps.readTiles()).map(({ id, name, watches, isCaredFor }) => ({ id, name, watches, isCaredFor }))
  let tiles: readonly WatchedTile[] = await readTiles()
  let previewed: { tiles: readonly WatchedTile[]; atMs: number } = { tiles: [], atMs: 0 }
  let input: InternalRuleInput['tilePages'] = { value: [], readAt: 0, call: 'asked by Steward' }

  const clusterOf = (id: string) => clusters().find(({ record }) => record.id === id)
  const guestOf: GuestLookup = (cluster, vmid) => clusterOf(cluster)?.guest(vmid)
  const targetsOf = (tile: WatchedTile) => tilePageTargets(tile, guestOf, unixSeconds(clock))
  const guestTargetsOf = (cluster: Cluster, pages = cluster.webPages.all()) =>
    pages.map((page) =>
      guestPageTarget({ cluster: cluster.record.id, page, guest: cluster.guest(page.vmid) }, tiles, unixSeconds(clock)),
    )

  function targetOfGuest(id: string, vmid: string) {
    const cluster = clusterOf(id)
    const page = cluster?.webPages.find(vmid)
    return cluster && page ? guestTargetsOf(cluster, [page])[0] : undefined
  }

  return {
    async checkDue() {
      const unsaved = clock.monotonic() - previewed.atMs < previewMs ? previewed.tiles : []
      const ofTiles = new Map([...unsaved, ...tiles].flatMap(targetsOf).map((target) => [target.id, target]))
      await checker.checkDue([...clusters().flatMap((cluster) => guestTargetsOf(cluster)), ...ofTiles.values()])
    },
    async checkGuestNow(id, vmid) {
      const target = targetOfGuest(id, vmid)
      return target ? checker.checkNow(target) : null
    },
    async probeGuest(id, vmid, known) {
      const { url, access } = targetOfGuest(id, vmid) ?? {}
      if (!url || !access || guestOf(id, vmid)?.webPage !== url) return undefined
      const {
        status,
        isRefused,
        failure = null,
      } = known ? { ...known, isRefused: false } : await requestPage(url, access, proxy)
      if (isRefused) return undefined
      const { hostname: host, port, protocol } = new URL(url)
      // The names of a simulated network are in no DNS.
      const isUnresolved = failure === 'name-not-found' || (proxy !== null && normalizeAddress(host) === null)
      const address = isUnresolved ? null : await resolveHost(host)
      return {
        url,
        host,
        port: Number(port || (protocol === 'https:' ? 443 : 80)),
        opens: isAnswer(status),
        status,
        failure,
        address,
        source: address && onLinkSourceOf(address),
      }
    },
    resolvers: { value: proxy ? [] : getServers(), readAt: unixSeconds(clock), call: '/etc/resolv.conf' },
    resultOf: (id) => checker.resultOf(id),
    tryUrl: async (url, isOpened) => toUrlTestReply(await requestPage(url, isOpened ? 'any' : 'none', proxy)),
    statusOf: async (url) => (await requestPage(url, 'any', proxy)).status,
    isOnBoard: (id, vmid) =>
      tiles.some(({ watches }) => watches.some((at) => at.kind === 'guest' && at.cluster === id && at.id === vmid)),
    async reloadTiles() {
      tiles = await readTiles()
      showChange()
    },
    preview(unsaved) {
      previewed = { tiles: unsaved, atMs: clock.monotonic() }
    },
    ruleInput() {
      const value = tiles.flatMap((tile) =>
        targetsOf(tile).map(({ id, url, mode }) => ({
          tile: tile.id,
          name: tile.name,
          url,
          check: checker.resultOf(id),
          isOff: mode === 'paused',
        })),
      )
      if (!isDeepStrictEqual(value, input.value)) input = { ...input, value, readAt: unixSeconds(clock) }
      return input
    },
  }
}
