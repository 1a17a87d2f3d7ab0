import type { GuestAddress } from '@steward/contracts'
import { normalizeAddress } from '@steward/pve-format'

/** The links that a guest's configuration suggests for its web page. */
export type WebPageHints = {
  /** The link on the "Web page:" line of the notes. */
  written: string | null
  /** Another link in the notes that probably leads to the guest. */
  likely: string | null
  /** The default URL of the application that the guest is named after; `*` stands for the guest's address. */
  usual: string | null
}

const none: readonly GuestAddress[] = []
/** Caches merged lists, so that unchanged ones keep their identity and thousands of rows compare quickly. */
const merged = new WeakMap<readonly GuestAddress[], { fixed: readonly GuestAddress[]; all: readonly GuestAddress[] }>()

/** Merges a guest's addresses, IPv4 first. The configured ones come first, unless the guest reports none of them. */
export function mergeAddresses(fixed = none, reported = none): readonly GuestAddress[] {
  if (reported.length === 0) return fixed
  if (fixed.length === 0) return reported
  const known = merged.get(reported)
  if (known?.fixed === fixed) return known.all
  const configured = new Set(fixed.map(({ text }) => normalizeAddress(text)))
  const others = reported.filter(({ text }) => !configured.has(normalizeAddress(text)))
  const all = (others.length === reported.length ? [...others, ...fixed] : [...fixed, ...others]).toSorted(
    (a, b) => Number(a.text.includes(':')) - Number(b.text.includes(':')),
  )
  merged.set(reported, { fixed, all })
  return all
}

const sharedFrom = 3

/** Links that many guests have in their notes, such as the site of the script that installed them. */
export function findSharedLinks(configs: Iterable<{ webPage?: WebPageHints | undefined }>): Set<string | null> {
  const counts = new Map<string, number>()
  for (const { webPage } of configs)
    if (webPage?.likely) counts.set(webPage.likely, (counts.get(webPage.likely) ?? 0) + 1)
  return new Set([...counts].filter(([, count]) => count >= sharedFrom).map(([link]) => link))
}

/** The link to offer for a guest that has no confirmed one. */
export function suggestWebPage(
  hints: WebPageHints | undefined,
  address: GuestAddress | undefined,
  shared: ReadonlySet<string | null>,
): string | null {
  if (!hints) return null
  const inNotes = hints.written ?? (shared.has(hints.likely) ? null : hints.likely)
  if (inNotes !== null || hints.usual === null || !address) return inNotes
  return hints.usual.replace('*', address.text.includes(':') ? `[${address.text}]` : address.text)
}
