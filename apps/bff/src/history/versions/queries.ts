import {
  isGuestVersionKind,
  isOwnAccessChange,
  versionGroups,
  type ObjectVersion,
  type SettingsVersion,
  type SettingsVersions,
  type VersionGroup,
  type VersionKind,
  type VersionList,
} from '@steward/contracts'
import { causingChanges, rules } from '@steward/diagnostics'
import type { PveApi } from '@steward/pve-client'
import { findResource, type Permission } from '@steward/runbooks'
import type { VersionStore } from '../../data/store/tables/versions.ts'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Cluster } from '../../clusters/cluster.ts'
import { belongsToCurrentObject } from '../../clusters/guest-identities.ts'
import type { ClusterView } from '../../clusters/views.ts'
import { logEntriesAfterCall, findAuthorsInClusterLog } from './attribution.ts'
import type { VersionedObjectSelector, SettingsVersionRecorder } from './recorder.ts'
import { concerns, settingsRelatedTo, settingsThatCanCause } from './related.ts'
import { withoutSpuriousChanges } from './settings.ts'

type Deps = { clock: Clock; store: VersionStore; keeper: Pick<SettingsVersionRecorder, 'refresh'> }
export type VersionViewer = {
  cluster: Cluster
  clusterView: ClusterView
  /** Whether PVE shows the user all users, groups and permissions. */
  seesAccess: boolean
  may: (permission: Permission) => boolean
  /** The user's own connection, if they may read the cluster's log. Steward's token usually may not. */
  logReader: PveApi | null
}
/** `fresh`: PVE is asked first. Many changes have no task, so that the last reading may be long before them. */
type ReadOptions = { fresh?: boolean | undefined }

const ofAccess = new Set<VersionKind>(versionGroups.permissions)
const pageSize = 50
/**
 * The most versions to search for one page. A user who sees few objects gets a shorter page instead of a search through
 * the whole year.
 */
const maxSearched = 2000
const oneWithinSec = 3
const allWithinSec = 5
/** PVE's log is a ring of some hundred entries. */
const logEntries = 1000
const logLastsSec = 7 * 86_400

export function createVersionQueries({ clock, store, keeper }: Deps) {
  /** The versions that were compared with the cluster's log, by their time. */
  const lookedUp = new Map<number, number>()

  /** Finds the authors of the latest VM changes in the cluster log, and stores them for all users. */
  async function addNames(
    { logReader }: VersionViewer,
    versions: readonly (readonly [vmid: string, SettingsVersion])[],
  ) {
    const since = unixSeconds(clock) - logLastsSec
    for (const [id, at] of lookedUp) if (at < since) lookedUp.delete(id)
    const open = versions.filter(([, { id, at }]) => at >= since && !lookedUp.has(id))
    const log = open.length > 0 && (await logReader?.call('clusterLog', { max: logEntries }).catch(() => null))
    if (!log) return
    for (const [vmid, version] of open) {
      const authors = findAuthorsInClusterLog(logEntriesAfterCall(log.data, version.by), vmid, version)
      // A log entry from another node takes a moment to arrive.
      if (authors !== undefined || version.at < unixSeconds(clock) - 60) lookedUp.set(version.id, version.at)
      if (authors === undefined) continue
      delete version.partlyBy
      Object.assign(version, authors)
      await store.setAuthors(version.id, authors)
    }
  }

  return {
    /** The versions of one object. */
    async read(
      asker: VersionViewer,
      request: ReadOptions & { kind: VersionKind; id: string },
    ): Promise<SettingsVersions | null> {
      const { kind, id: subject, fresh } = request
      if (!sightOf(asker)({ kind, subject }))
        throw new AppError('not-found', 'There is no such object, or you may not see its settings.')
      if (fresh) await keeper.refresh(asker.cluster, [{ kind, subject }], oneWithinSec)
      const kept = await store.find({ cluster: asker.cluster.record.id, kind, subject })
      if (!kept || !belongsToCurrentObject(asker.clusterView, { kind, subject, since: kept.since })) return null
      const versions = (await store.versions(kept.id)).flatMap((version) => realChange(kind, version))
      if (fresh && kind === 'guest')
        await addNames(
          asker,
          versions.map((version) => [subject, version]),
        )
      return { since: kept.since, settings: kept.settings, versions }
    },
    /** The changes of many objects, the newest first. */
    async list(
      asker: VersionViewer,
      request: ReadOptions & {
        about?: string | undefined
        rule?: string | undefined
        group?: VersionGroup | undefined
        hidesOwn?: boolean
        before?: number | undefined
      },
    ): Promise<VersionList> {
      const { about, group, before, fresh } = request
      const kinds: readonly VersionKind[] | undefined = group && versionGroups[group]
      const sees = sightOf(asker)
      const [of, subject] = about?.split('/') ?? []
      // The settings that a hidden guest depends on would show where it is.
      if (of === 'guest' && !sees({ kind: 'guest', subject: subject ?? '' })) return { versions: [], more: false }
      const { poller } = asker.clusterView
      const causedBy = request.rule === undefined ? null : (rules.find(({ id }) => id === request.rule)?.causedBy ?? [])
      const objects = (
        causedBy ? settingsThatCanCause(causedBy, about, poller) : settingsRelatedTo(about, poller)
      ).filter(({ kind }) => kinds?.includes(kind) ?? true)
      if (objects.length === 0) return { versions: [], more: false }
      // Reading every guest would add to the load of a node that is in trouble.
      const reread = objects.filter(
        (object) => sees(object) && !(causedBy && of !== 'guest' && object.kind === 'guest'),
      )
      if (fresh) await keeper.refresh(asker.cluster, reread, about ? oneWithinSec : allWithinSec)
      const search = async (maxRows: number) => {
        const stored = await store.latest(asker.cluster.record.id, objects, { before, limit: maxRows })
        const seen = stored
          .filter((version) => sees(version) && belongsToCurrentObject(asker.clusterView, version))
          .flatMap(({ since: _since, ...version }): ObjectVersion[] => realChange(version.kind, version))
          .flatMap((version) => {
            if (!causedBy) return version
            const changes = concerns(version, about, poller) ? causingChanges(causedBy, version) : []
            return changes.length === 0 ? [] : { ...version, changes }
          })
          .filter((version) => !request.hidesOwn || !isOwnAccessChange(version))
        return { seen, hasOlder: stored.length === maxRows }
      }
      const newest = await search(pageSize * 4)
      const { seen, hasOlder } = newest.hasOlder && newest.seen.length < pageSize ? await search(maxSearched) : newest
      const versions = seen.slice(0, pageSize)
      if (fresh)
        await addNames(
          asker,
          versions.flatMap((version) => (version.kind === 'guest' ? [[version.subject, version] as const] : [])),
        )
      return { versions, more: seen.length > pageSize || (hasOlder && versions.length > 0) }
    },
  }
}
export type VersionQueries = ReturnType<typeof createVersionQueries>

function realChange<Version extends SettingsVersion>(kind: VersionKind, version: Version): Version[] {
  const changes = withoutSpuriousChanges(kind, version.changes)
  return changes.length === 0 ? [] : [{ ...version, changes }]
}

/** Whether the user may see the settings of an object, or of all of a kind. */
function sightOf({
  cluster,
  clusterView: { view, poller },
  seesAccess,
  may,
}: VersionViewer): (objects: VersionedObjectSelector) => boolean {
  // A user's own reading is never filtered, but says nothing about what the token has read.
  const isShared = poller === cluster.sharedPoller()
  if (isShared && view.access.seesAll)
    return ({ kind }) => {
      const audit = findResource(kind)?.list?.audit
      return ofAccess.has(kind) ? seesAccess : !audit || may(audit)
    }
  const guests = new Set(view.rows('guests').map(({ id }) => id))
  const storages = new Set(view.rows('storages').map(({ storage }) => storage))
  return ({ kind, subject = '' }) => {
    if (isGuestVersionKind(kind)) return guests.has(subject)
    if (kind === 'storage') return storages.has(subject)
    // PVE lists the other kinds only to users with Sys.Audit on the whole cluster.
    if (!isShared || !['network', 'packages', 'node-firewall'].includes(kind)) return false
    const node = poller.clusterState().nodes.get(subject)
    return node !== undefined && view.access.row.nodes(node) === node
  }
}
