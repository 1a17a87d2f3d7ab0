import type { Release, ReleaseFeed, ReleaseCheck } from '@steward/contracts'
import { ExternalError } from '@steward/runbooks'
import { z } from 'zod'
import { ageMs, unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { ReleaseStore } from '../../data/store/tables/releases.ts'
import type { SettingsAuditor } from '../../data/store/tables/settings-auditor.ts'
import type { Requester } from '../../clusters/connections/service.ts'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { createWebClient, isPrivateAddressRefusal } from '../../runtime/web-client.ts'

export type ReleaseChecker = {
  read(): ReleaseCheck
  /** Saves the feed settings and queries the feed at once, so that a wrong URL shows immediately. */
  save(feed: ReleaseFeed, actor: Requester): Promise<ReleaseCheck>
  checkIfDue(): Promise<void>
  /** Rule input about newer Steward versions. Returns the same object until something changes. */
  newer(): InternalRuleInput['newerVersions']
}

type Deps = {
  clock: Clock
  store: ReleaseStore
  auditSettings: SettingsAuditor
  proxy: string | null
  version: string
  /** Web address of Steward's repository, whose releases are proposed; null: none is known. */
  repository: string | null
}

const everySec = 86_400

/** The response of GitHub, Gitea and Forgejo to `releases/latest`. */
const Latest = z.object({
  tag_name: z.string().regex(/^\D{0,20}\d[\w.+-]{0,60}$/),
  html_url: z
    .url({ protocol: /^https?$/ })
    .max(500)
    .nullable()
    .catch(null),
  published_at: z.iso.datetime({ offset: true }).nullable().catch(null),
})

export async function createReleaseChecker({
  clock,
  store,
  auditSettings,
  proxy,
  version,
  repository,
}: Deps): Promise<ReleaseChecker> {
  let kept = (await store.read()) ?? {
    isOn: false,
    url: repository === null ? '' : releaseFeedUrlOf(repository),
    isPrivate: false,
    askedAt: null,
    newest: null,
    trouble: null,
  }
  const isNewer = () => kept.isOn && kept.newest !== null && compare(kept.newest.version, version) > 0
  const read = (): ReleaseCheck => ({ ...kept, isNewer: isNewer() })
  const ruleInput = (): InternalRuleInput['newerVersions'] => ({
    value: isNewer() && kept.newest ? [kept.newest.version] : [],
    readAt: kept.askedAt ?? 0,
    call: 'asked by Steward',
  })
  let shown = ruleInput()

  async function ask() {
    kept = { ...kept, askedAt: unixSeconds(clock) }
    const { url, isPrivate } = kept
    const web = createWebClient({
      hosts: isPrivate ? [URL.parse(url)?.hostname ?? ''] : [],
      proxy: isPrivate ? null : proxy,
    })
    const answer = await web.text(url).then(releaseIn, (error: unknown) => {
      if (error instanceof ExternalError)
        return {
          trouble: {
            answer: toPrintableText(error.message, 200),
            isPrivate: !isPrivate && isPrivateAddressRefusal(error),
          },
        }
      throw error
    })
    // The address may have been changed meanwhile.
    if (kept.url !== url) return
    kept = { ...kept, trouble: null, ...answer }
    await store.save(kept)
    shown = ruleInput()
  }

  return {
    read,
    async save(feed, actor) {
      const isSame = feed.url === kept.url
      const known = isSame ? kept : { newest: null, trouble: null }
      // The feed is queried below, so the daily check need not repeat that.
      kept = { ...known, ...feed, askedAt: feed.isOn ? unixSeconds(clock) : null }
      await store.save(kept)
      await auditSettings('release-feed-saved', actor, feed.isOn ? feed.url : 'off')
      if (feed.isOn) await ask()
      shown = ruleInput()
      return read()
    },
    async checkIfDue() {
      if (kept.isOn && ageMs(clock, (kept.askedAt ?? 0) * 1000) >= everySec * 1000) await ask()
    },
    newer: () => shown,
  }
}

/**
 * The URL of a repository's latest release. GitHub serves its API from a separate host; Gitea and Forgejo use a path.
 */
export function releaseFeedUrlOf(repository: string): string {
  const url = URL.parse(repository)
  if (url?.protocol !== 'https:') return ''
  const api = url.host === 'github.com' ? 'https://api.github.com' : `${url.origin}/api/v1`
  return `${api}/repos${url.pathname}/releases/latest`
}

function releaseIn(text: string): { newest: Release } | { trouble: { answer: null } } {
  try {
    const { tag_name, html_url, published_at } = Latest.parse(JSON.parse(text))
    return {
      newest: {
        version: tag_name.replace(/^\D+/, ''),
        url: html_url,
        publishedAt: published_at === null ? null : Math.floor(Date.parse(published_at) / 1000),
      },
    }
  } catch {
    return { trouble: { answer: null } }
  }
}

const compare = (text: string, other: string) => text.localeCompare(other, 'en', { numeric: true })
