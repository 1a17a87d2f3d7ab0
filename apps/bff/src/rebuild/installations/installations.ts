import { randomUUID } from 'node:crypto'
import type { ClusterStatus } from '@steward/contracts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { SavedSettings } from '@steward/pve-format'
import type { InstallationMarks, NodeInstallation, SavedSettingsStore } from '../../data/store/tables/saved-settings.ts'
import { daySec, unixSeconds, type Clock } from '../../runtime/clock.ts'
import { hashToken, isAnotherInstallation } from './marks.ts'
import { readCompletedCopy } from './secrets.ts'

/** Which installation of PVE each node of a cluster runs, and the settings that were saved of it. */
export type Installations = {
  readonly copies: Omit<SavedSettingsStore, 'installations'>
  /** The one that has changed last is at the end. */
  all(): readonly NodeInstallation[]
  of(node: string): NodeInstallation | null
  update(node: string, change: Partial<NodeInstallation>): Promise<void>
  /** Takes the marks that were just read, and begins a new installation if they are those of another. */
  identify(node: string, marks: InstallationMarks): Promise<NodeInstallation>
  /** A node whose new installation Steward cannot read yet. */
  sighted(): ClusterStatus['reinstalled']
  isFormerToken(token: string): boolean
  /** The same object until something changes. */
  ruleInput(): InternalRuleInput['installations']
  /** The settings that a rebuild brings back. */
  toRebuild(node: string, isOnline: boolean): Promise<SavedSettings | null>
}

type Deps = { clock: Pick<Clock, 'now'>; store: SavedSettingsStore; onChange: () => void }

const attemptSec = 7 * daySec

/** null unless the node waits for its rebuild. */
export const reinstalledAt = ({ sightedAt, needsRebuild, since }: NodeInstallation): number | null =>
  sightedAt ?? (needsRebuild ? since : null)

export async function createInstallations({ clock, store, onChange }: Deps): Promise<Installations> {
  let all: readonly NodeInstallation[] = (await store.installations.read()) ?? []
  let input: InternalRuleInput['installations'] | null = null
  const of = (node: string) => all.find((known) => known.node === node) ?? null

  async function keep(next: NodeInstallation): Promise<NodeInstallation> {
    if (JSON.stringify(next) === JSON.stringify(of(next.node))) return next
    all = [...all.filter(({ node }) => node !== next.node), next]
    input = null
    await store.installations.save([...all])
    onChange()
    return next
  }

  /** Users often install twice before they rebuild, and the first attempt must not hide what they have lost. */
  function worthRebuilding({ id, former, needsRebuild, savedAt, since, guests }: NodeInstallation): string | null {
    const isAttempt = savedAt === null || (needsRebuild && (guests.length === 0 || savedAt - since < attemptSec))
    return isAttempt ? former : id
  }

  return {
    copies: store,
    all: () => all,
    of,
    sighted() {
      const known = all.find(({ sightedAt }) => sightedAt !== null)
      return known && { node: known.node, isMember: known.marks.isMember }
    },
    isFormerToken: (token) => all.some(({ formerTokens }) => formerTokens?.includes(hashToken(token))),
    ruleInput: () =>
      (input ??= {
        value: all.map((known) => ({
          node: known.node,
          isMember: known.marks.isMember,
          isReadable: known.sightedAt === null,
          reinstalledAt: reinstalledAt(known),
          lostDisks: known.lostDisks,
          failure: known.failure,
        })),
        readAt: unixSeconds(clock),
        call: 'seen by Steward',
      }),
    async update(node, change) {
      const known = of(node)
      if (known) await keep({ ...known, ...change })
    },
    identify(node, marks) {
      const known = of(node)
      if (known && !isAnotherInstallation(known, marks)) return keep({ ...known, marks, sightedAt: null })
      const former = known && worthRebuilding(known)
      return keep({
        node,
        id: randomUUID(),
        marks,
        since: known?.sightedAt ?? unixSeconds(clock),
        sightedAt: null,
        former,
        needsRebuild: former !== null,
        schedulesPausedFor: known?.schedulesPausedFor,
        formerTokens: known
          ? [...(known.formerTokens ?? []), known.marks.token].filter((token) => token !== marks.token)
          : [],
        savedAt: null,
        guests: [],
        failure: null,
      })
    },
    async toRebuild(node, isOnline) {
      const known = of(node)
      const installation = known && (isOnline && known.sightedAt === null ? known.former : worthRebuilding(known))
      return installation ? readCompletedCopy(store, node, installation) : null
    },
  }
}
