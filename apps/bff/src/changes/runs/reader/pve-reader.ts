import { readPath } from '@steward/pve-client'
import { ReadRefused, type PveReader } from '@steward/runbooks'
import { unixSeconds } from '../../../runtime/clock.ts'
import { hasPrivilegeAt } from '../../../pve/permissions/visibility.ts'
import { guestUpdateReaders } from '../../../updates/guests/reader.ts'
import { noGuestUpdates } from '../../../updates/guests/reader-sources.ts'
import { restoreTestReader } from '../../../backups/restore-tests/reader.ts'
import { toEngineError } from '../execute/errors.ts'
import { backupReader } from './backup-jobs.ts'
import { backupReads } from './backups.ts'
import { readStateBeforeFirstPoll } from './before-first-poll.ts'
import { clusterReader } from './cluster.ts'
import { diskReader } from './disks.ts'
import { firewallReader } from './firewall.ts'
import { guestReader } from './guest/guest.ts'
import { startReads } from './guest/start-reads.ts'
import { vmidReads } from './guest/vmids.ts'
import { nodeReader } from './node.ts'
import { findOwnLocation } from '../../../clusters/own-location.ts'
import type { ReaderContext, ReaderDeps } from './reader-context.ts'
import { safetyReader } from './safety.ts'
import { spaceReader } from './space.ts'
import { storageReader } from './storage.ts'
import { taskReader } from './tasks.ts'

/** Reads PVE for a run, at that moment and with the permissions of the user whose run it is. */
export function createPveReader({
  cluster,
  user,
  clock,
  api: uncachedApi,
  cache,
  referenceCache,
  clusterView,
  shared,
  ownerAccess,
  onGuest = () => {},
  onConfig,
  hide = (text) => text,
  shell = () => Promise.resolve(null),
  reach = () => Promise.reject(new ReadRefused('this reader cannot connect to other targets')),
  entry = null,
  outside,
  requestAddress = '',
  trustFor = () => null,
  promised = () => Promise.resolve(new Set()),
  leftovers = () => Promise.resolve([]),
  savedWith = () => Promise.resolve({ networks: {}, running: [] }),
  dependents = () => Promise.resolve([]),
  sessions = noSessions,
  moveRecords = () => Promise.reject(new ReadRefused('a plan moves nothing')),
  changesOf = () => Promise.resolve([]),
  saveScreenshot = () => Promise.reject(new ReadRefused('a plan takes no screenshot')),
  guestUpdates = noGuestUpdates,
}: ReaderDeps): PveReader {
  const api = () => cache?.wrap(uncachedApi()) ?? uncachedApi()
  function rethrow(error: unknown): never {
    const trouble = toEngineError(error)
    // The message of an abort is read-only.
    if (trouble instanceof Error && hide(trouble.message) !== trouble.message) trouble.message = hide(trouble.message)
    throw trouble
  }
  const clusterState = () => clusterView().poller.clusterState()
  const context: ReaderContext = {
    api,
    uncachedApi,
    fetchData: async (name, args, options) => (await api().call(name, args, options).catch(rethrow)).data,
    clock,
    cluster,
    clusterView,
    shared,
    user,
    clusterState,
    unread: readStateBeforeFirstPoll({ api, clock, clusterState }),
    may: (path, privilege) => hasPrivilegeAt(cluster.userAccess.get(user)?.permissions ?? {}, path, privilege),
  }
  const backups = backupReads({ api, clusterView, owner: cluster, user })
  const starts = startReads(context)
  const vmids = vmidReads({
    api,
    clusterView,
    promised,
    referenceCache,
    may: context.may,
    isInBatch: shared !== undefined,
  })

  const clusterReads = clusterReader(context, { entry, vmids, leftovers, savedWith, changesOf })

  const groups = {
    access: {
      dependents,
      countSessions: sessions.count,
      endSessions: sessions.end,
      moveRecords,
      guests: async () =>
        [...clusterState().guests.values()].flatMap((guest) => clusterView().view.access.row.guests(guest) ?? []),
    },
    backup: backupReader(context),
    cluster: clusterReads,
    disks: diskReader(context),
    firewall: firewallReader(context, outside, requestAddress),
    safety: safetyReader(context, clusterReads, ownerAccess),
    guest: guestReader(context, { onGuest, onConfig, backups, shell, starts, vmids }),
    node: nodeReader(context, { onGuest, shell, starts }),
    storage: storageReader(context, { backups, starts }),
    space: spaceReader(context),
    restoreTest: restoreTestReader(context, saveScreenshot),
    ...guestUpdateReaders(context, { shell, sources: guestUpdates }),
    task: taskReader(context, hide),
  }
  for (const group of Object.values(groups)) catchRejections(group, rethrow)

  return {
    ...groups,
    get: async (path, ...[args]) => readPath(api(), path, args).catch(rethrow),
    at: async (target) => createPveReader({ ownerAccess, ...(await reach(target)), clock, hide, reach, outside }),
    asAuditor() {
      const token = context.may('/', 'Sys.Audit') ? null : cluster.reader?.()
      return token ? createPveReader({ cluster, user, clock, clusterView, outside, api: () => token }) : null
    },
    may: context.may,
    user,
    entry,
    outside,
    trustFor,
    get self() {
      return findOwnLocation(clusterView().poller)
    },
    now: () => unixSeconds(clock),
  }
}

/** The engine only knows its own errors, and no read may leak a secret, so this is not left to each method. */
function catchRejections(group: object, onError: (error: unknown) => never): void {
  for (const [name, { value: method }] of Object.entries(Object.getOwnPropertyDescriptors(group))) {
    if (typeof method !== 'function') continue
    Reflect.set(group, name, (...args: unknown[]) => {
      const result: unknown = method(...args)
      return result instanceof Promise ? result.catch(onError) : result
    })
  }
}

const noSessions = {
  count: () => Promise.resolve(0),
  end: () => Promise.reject(new ReadRefused('a plan ends no session')),
}
